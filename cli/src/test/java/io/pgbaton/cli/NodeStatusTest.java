package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.client.AgentClient;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class NodeStatusTest {

    @AutoClose
    private final StubService monitor = new StubService();

    @AutoClose
    private final StubService agent = new StubService();

    private Run status(ClusterStatus cluster, String... node) {
        monitor.returning("/api/v1/clusters/orders", cluster);
        return Run.line("node status --cluster orders --monitor-url " + monitor.url(), node);
    }

    @Test
    void combinesMonitorAndAgentData() {
        NodeStatus healthy = ClusterFixtures.standby(3, "  running", 16_777_216L, 2500L);
        NodeStatus withAgent = new NodeStatus(
                healthy.node(),
                ClusterFixtures.profile("orders", 3, agent.url()),
                healthy.role(),
                healthy.status(),
                healthy.reported());
        agent.returning("/api/v1/node", new AgentClient.Node(heartbeat(), 12));

        Run run = status(
                ClusterFixtures.orders(ClusterStatus.Health.OK, List.of(), withAgent), "--node-name", "orders-3");

        assertThat(run.out()).isEqualTo("""
                Node "orders-3":
                \tCluster: orders (term 7)
                \tPostgreSQL version: 15.14
                \tConninfo: host=10.0.0.3 user=pgbaton
                \tRole: standby
                \tStatus: running
                \tLease: none
                \tTimeline: 2
                \tUpstream node: orders-1 (ID: 1)
                \tReplication lag: 16 MB, 2.5 s
                \tLast replayed LSN: 0/5000060
                \tLast received LSN: 0/6000060
                \tReplication connections: 1 (orders-4:streaming)
                \tAgent: 0.1.0 at %s, last heartbeat 340 ms ago
                """.formatted(agent.url()));
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void unreachableAgentIsNotAnError() {
        Run run = status(ClusterFixtures.healthyOrders(), "--node-id", "1");

        assertThat(run.out())
                .contains("\tLast written LSN: 0/5000060\n")
                .contains("\tAgent: 0.1.0 at " + ClosedPort.FIRST.url()
                        + ", last heartbeat 212 ms ago, not reachable from this host (use --verbose for the reason)\n");
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void csvMatchesRepmgrFormat() {
        Run run = status(ClusterFixtures.healthyOrders(), "--node-id", "2", "--csv");

        assertThat(run.out()).startsWith("""
                "Node name","orders-2"
                "Node ID","2"
                "Cluster","orders (term 7)"
                "PostgreSQL version","15.14"
                """);
    }

    @Test
    void jsonRoundTrips() {
        Run run = status(ClusterFixtures.healthyOrders(), "--node-id", "2", "--json");

        assertThat(JsonCodec.read(run.out().getBytes(StandardCharsets.UTF_8), NodeStatus.class))
                .isEqualTo(new JsonCodec.Known<>(
                        ClusterFixtures.healthyOrders().nodes().get(1)));
    }

    @Test
    void nodeWithIssueExitsWith25() {
        Run run = status(ClusterFixtures.ordersWithALostStandby(), "--node-id", "3");

        assertThat(run.out()).endsWith("""

                WARNING: following issues were detected
                  - node "orders-3" (ID: 3): status is "? unreachable"
                """);
        assertThat(run.code()).isEqualTo(ExitCode.ISSUES_FOUND);
    }

    @Test
    void rejectsUnknownNodeWithHint() {
        Run run = status(ClusterFixtures.healthyOrders(), "--node-name", "orders-9");

        assertThat(run.err())
                .isEqualTo("pgbaton: cluster orders has no node \"orders-9\": "
                        + "run pgbaton cluster show orders to list its nodes\n");
        assertThat(run.code()).isEqualTo(ExitCode.BAD_CONFIG);
    }

    private static Heartbeat heartbeat() {
        return new Heartbeat(
                ClusterFixtures.ORDERS,
                new NodeId(3),
                new Heartbeat.Beat("b", 7, 500),
                new Heartbeat.Standing(new Term(7), new Term(7), Term.NONE, 41),
                new Heartbeat.Server(
                        ServerState.RUNNING,
                        Role.STANDBY,
                        null,
                        new Heartbeat.Wal(new Timeline(2), null, null, Lsn.parse("0/6000060"), Lsn.parse("0/5000060")),
                        new Heartbeat.Replication(new NodeId(1), "streaming", 0L, 0L, List.of("orders-4:streaming"))));
    }
}
