package io.pgbaton.failover.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.ArchiveBacklog;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The unarchived WAL that a promotion hands over (rule A1), in a cluster of three nodes whose primary is n1.
class ArchiveBacklogTest {

    private static final ArchiveBacklog BACKLOG = new ArchiveBacklog(new Lsn(0x1000000), new Timeline(2));

    private final World world = World.ofNodes(3);

    private void report(@Nullable ArchiveBacklog backlog) {
        world.get(1).unarchived = backlog;
        world.run(Duration.ofSeconds(1));
    }

    private List<@Nullable ArchiveBacklog> handedTo(int node) {
        assertThat(world.runUntil(() -> world.isSteady(node), Duration.ofSeconds(60)))
                .isTrue();
        List<@Nullable ArchiveBacklog> backlogs = new ArrayList<>();
        world.logged(Decision.Promote.class).stream()
                .filter(promote -> promote.node().value() == node)
                .forEach(promote -> backlogs.add(promote.unarchived()));
        return backlogs;
    }

    @Test
    void stoppedPrimaryHandsOverItsLastReport() {
        report(BACKLOG);
        world.submit(new Request.Switchover(new NodeId(2)));

        assertThat(handedTo(2)).containsOnly(BACKLOG);
    }

    @Test
    void stoppedPrimaryThatArchivedEverythingHandsOverNothing() {
        world.submit(new Request.Switchover(new NodeId(2)));

        assertThat(handedTo(2)).containsOnlyNulls();
    }

    @Test
    void silentPrimaryHandsOverItsLastReport() {
        report(BACKLOG);
        world.get(1).silent = true;

        assertThat(handedTo(2)).containsOnly(BACKLOG);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void primaryWithoutFinalReportHandsOverAllAfterItsLastPosition(boolean silent) {
        report(null);
        world.get(1).silent = silent;
        world.get(1).crash();

        assertThat(handedTo(2)).containsOnly(new ArchiveBacklog(new Lsn(world.get(1).lsn), null));
    }

    @Test
    void backlogSurvivesFailedCandidate() {
        report(BACKLOG);
        world.get(2).promotes = false;
        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.phase() instanceof Phase.Promoting, Duration.ofSeconds(10)))
                .isTrue();
        world.get(2).silent = true;

        assertThat(handedTo(3)).containsOnly(BACKLOG);
    }
}
