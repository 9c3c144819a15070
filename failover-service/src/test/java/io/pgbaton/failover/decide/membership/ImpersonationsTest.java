package io.pgbaton.failover.decide.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.failover.decide.state.SynchronousRules;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Strict mode keeps a standby in its set although another client confirms commits under its name (rule E2).
class ImpersonationsTest {

    private static final Duration LONG = Duration.ofSeconds(60);

    @Test
    void restartedServiceDoesNotPromoteImpersonatedStandby() {
        World world = withLastStandbyImpersonated(2);

        world.get(1).silent = true;
        world.restartService();
        world.run(LONG);

        assertThat(world.logged(Decision.Promote.class))
                .noneMatch(command -> command.node().equals(new NodeId(2)));
        assertThat(world.last(EventKind.FAILOVER_REFUSED).outcome().data())
                .containsEntry("reason", Reason.SYNCHRONOUS_QUORUM_MISSING.name());
    }

    @Test
    void repeatedElectionDoesNotPromoteImpersonatedStandby() {
        World world = withLastStandbyImpersonated(3);
        world.get(2).promotes = false;

        world.get(1).silent = true;
        assertThat(world.runUntil(() -> world.view().isPrimary(new NodeId(2)), LONG))
                .isTrue();
        world.get(2).ignoresCommands = true;
        world.get(2).silent = true;
        world.run(LONG.multipliedBy(2));

        assertThat(world.logged(Decision.Promote.class))
                .noneMatch(command -> command.node().equals(new NodeId(3)));
        assertThat(world.phase()).isInstanceOf(Phase.Halted.class);
    }

    @Test
    void standbyProvesCommitsAgainWhenTheOtherClientIsGone() {
        World world = withLastStandbyImpersonated(2);

        report(world, List.of());
        world.get(1).silent = true;

        assertThat(world.runUntil(() -> world.isSteady(2), LONG)).isTrue();
    }

    private static World withLastStandbyImpersonated(int nodes) {
        World world = SynchronousSetTest.world(nodes, SynchronousRules.Mode.STRICT, nodes - 1);
        Defect defect = Defect.of(Defect.FOREIGN_SENDER, Defect.Impact.WARNING, "shares its name", "rename the client");
        report(world, List.of(defect.at(new NodeId(nodes))));
        assertThat(world.view().policy().commitsWaitFor().orElseThrow().standbys())
                .contains(new NodeId(nodes));
        return world;
    }

    private static void report(World world, List<Defect> defects) {
        world.get(1).inspects = true;
        world.get(1).defects = defects;
        world.get(1).reportedDefects = defects;
        world.run(Duration.ofSeconds(2));
    }
}
