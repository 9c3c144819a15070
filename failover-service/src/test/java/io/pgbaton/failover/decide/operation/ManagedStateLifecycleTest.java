package io.pgbaton.failover.decide.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.request.Feasibility;
import io.pgbaton.failover.script.ScriptedAgent;
import io.pgbaton.failover.script.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a removal and a registration do with the results of operations.
class ManagedStateLifecycleTest {

    private static final NodeId N1 = new NodeId(1);

    private final ScriptedFleet fleet = new ScriptedFleet(1, 3);
    private final World world = fleet.first();

    @ParameterizedTest
    @CsvSource({"true, false, 1, 1", "true, true, 0, 0", "false, true, 0, 1"})
    void parametersBelongToOneDatabaseSystem(boolean removed, boolean newSystem, int parameters, int sites) {
        fleet.complete(new OperationAction.Configure(Map.of("archive_command", "true"), List.of(), null));
        fleet.complete(new OperationAction.DefineSite(List.of("default")));
        stopPrimary(world);
        if (removed) {
            world.submit(new Request.RemoveCluster(false));
            fleet.run(2);
            world.get(1).startAsStandby();
        }
        world.get(1).system = newSystem ? new SystemId("7500000000000000001") : ScriptedAgent.SYSTEM;
        fleet.run(2);

        world.submit(new Request.ReregisterPrimary(N1, false));
        fleet.run(2);

        assertThat(world.last(EventKind.REQUEST_ACCEPTED).outcome().details())
                .contains("promote n1", "archive_command");
        assertThat(world.view().policy().managedState().parameters().values()).hasSize(parameters);
        assertThat(world.view().policy().managedState().secondSite()).hasSize(sites);
    }

    @Test
    void removedViewIsRewritten() {
        stopPrimary(world);
        world.submit(new Request.RemoveCluster(false));
        world.run(Duration.ofMinutes(61));
        Decision.ViewChanged last = world.logged(Decision.ViewChanged.class).getLast();
        assertThat(last.reason()).isEqualTo(Reason.VIEW_REPEATED);
        assertThat(last.view().wasRemoved()).isTrue();
    }

    @Test
    void lonePrimaryIsRemovedOnlyAfterItsAgentStops() {
        World lone = World.ofNodes(1);
        stopPrimary(lone);
        assertThat(lone.check(new Request.RemoveCluster(true))).isInstanceOf(Feasibility.NotYet.class);

        lone.get(1).stopping = true;
        lone.run(Duration.ofSeconds(2));
        assertThat(lone.check(new Request.RemoveCluster(false))).isInstanceOf(Feasibility.Possible.class);
    }

    private static void stopPrimary(World cluster) {
        cluster.submit(new Request.Pause("maintenance", null));
        cluster.run(Duration.ofSeconds(1));
        cluster.get(1).crash();
        cluster.run(Duration.ofSeconds(5));
    }
}
