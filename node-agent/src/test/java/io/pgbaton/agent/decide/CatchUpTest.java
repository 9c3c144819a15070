package io.pgbaton.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.PrimaryPosition;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Rule E2.
class CatchUpTest {
    private static final Timeline TIMELINE = new Timeline(1);

    private final CatchUp catchUp = new CatchUp();

    @Test
    void targetDoesNotMoveUnderLoad() {
        assertThat(catchUp.isComplete(streaming(1, 100), primary(1, 500))).isFalse();
        assertThat(catchUp.isComplete(streaming(1, 499), primary(1, 900))).isFalse();
        assertThat(catchUp.isComplete(streaming(1, 500), primary(1, 1300))).isTrue();
    }

    @Test
    void requiresPositionPublishedWhileStreaming() {
        assertThat(catchUp.isComplete(standby(1, 500, "starting"), primary(1, 100)))
                .isFalse();
        assertThat(catchUp.isComplete(streaming(1, 500), null)).isFalse();
    }

    @Test
    void forgetsTargetWhenStreamingStops() {
        catchUp.isComplete(streaming(1, 100), primary(1, 500));
        catchUp.isComplete(standby(1, 100, "stopping"), null);

        assertThat(catchUp.isComplete(streaming(1, 500), primary(1, 900))).isFalse();
    }

    @Test
    void ignoresPositionsOfEarlierTerm() {
        catchUp.isComplete(streaming(1, 100), primary(1, 500));

        assertThat(catchUp.isComplete(streaming(2, 500), primary(1, 500))).isFalse();
        assertThat(catchUp.isComplete(streaming(2, 500), primary(2, 500))).isTrue();
    }

    private static PrimaryPosition primary(long term, long written) {
        return new PrimaryPosition(new Term(term), TIMELINE, new Lsn(written));
    }

    private static Heartbeat streaming(long term, long flushed) {
        return standby(term, flushed, "streaming");
    }

    private static Heartbeat standby(long term, long flushed, String receiver) {
        Lsn end = new Lsn(flushed);
        return new Heartbeat(
                Situations.CLUSTER,
                Situations.ME,
                new Heartbeat.Beat("boot", 1, 500),
                new Heartbeat.Standing(new Term(term), new Term(term), Term.NONE, 4),
                new Heartbeat.Server(
                        ServerState.RUNNING,
                        Role.STANDBY,
                        Situations.SYSTEM,
                        new Heartbeat.Wal(TIMELINE, null, end, end, end),
                        new Heartbeat.Replication(new NodeId(1), receiver, 0L, 0L, List.of())));
    }
}
