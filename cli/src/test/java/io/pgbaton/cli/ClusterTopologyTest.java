package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClusterTopologyTest {

    @AutoClose
    private final StubService monitor = new StubService();

    private Run topology(ClusterStatus status, String... options) {
        monitor.returning("/api/v1/clusters/orders", status);
        return Run.line("cluster topology orders --monitor-url " + monitor.url(), options);
    }

    private static NodeStatus streaming(int node, int from) {
        return new NodeStatus(
                new NodeId(node),
                ClusterFixtures.profile("orders", node),
                Role.STANDBY,
                "  running",
                new NodeStatus.Reported(
                        340,
                        ServerState.RUNNING,
                        Role.STANDBY,
                        "none",
                        new NodeStatus.Position(new Timeline(2), Lsn.parse("0/5000060"), 0L, 0L, new NodeId(from))));
    }

    private static ClusterStatus with(ClusterStatus status, NodeStatus... more) {
        List<NodeStatus> nodes = new ArrayList<>(status.nodes());
        nodes.addAll(List.of(more));
        return new ClusterStatus(status.cluster(), status.health(), status.standing(), status.primary(), nodes);
    }

    @Test
    void nestsStandbysBelowTheirUpstream() {
        Run run = topology(with(ClusterFixtures.healthyOrders(), streaming(4, 2), streaming(5, 4)));

        assertThat(run.out()).isEqualTo("""
                orders  ok, term 7
                * running orders-1 (ID 1), primary
                ├── running orders-2 (ID 2), 0 bytes behind
                │   └── running orders-4 (ID 4), 0 bytes behind
                │       └── running orders-5 (ID 5), 0 bytes behind
                └── running orders-3 (ID 3), 16 MB, 2.5 s behind
                """);
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void showsReplicationCycleAsSeparateRootAndExitsWith25() {
        Run run = topology(with(ClusterFixtures.ordersWithALostStandby(), streaming(4, 5), streaming(5, 4)));

        assertThat(run.out()).isEqualTo("""
                orders  degraded, term 7
                * running orders-1 (ID 1), primary
                ├── running orders-2 (ID 2), 0 bytes behind
                └── ? unreachable orders-3 (ID 3), lag unknown
                running orders-4 (ID 4), 0 bytes behind
                └── running orders-5 (ID 5), 0 bytes behind
                """);
        assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    @Test
    void jsonContainsSameTree() {
        Run run = topology(with(ClusterFixtures.healthyOrders(), streaming(4, 2)), "--json");

        assertThat(run.out())
                .contains("\"cluster\" : \"orders\"")
                .contains("\"roots\"")
                .contains("\"standbys\"");
        assertThat(run.out().indexOf("orders-2")).isLessThan(run.out().indexOf("orders-4"));
        assertThat(run.out().indexOf("orders-4")).isLessThan(run.out().indexOf("orders-3"));
    }
}
