package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.client.AgentClient;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCheckTest {

    @AutoClose
    private final StubService agent = new StubService();

    @TempDir
    private Path directory;

    private Run check(ClusterStatus cluster, String... arguments) {
        try (StubService monitor = new StubService()) {
            monitor.returning("/api/v1/clusters/orders", cluster);
            return Run.line("node check --cluster orders --monitor-url " + monitor.url(), arguments);
        }
    }

    @Test
    void printsOneLinePerCheck() {
        agent.returning("/api/v1/node", agentReport(Map.of("repmgr_slot_4", 0L), List.of(), 3L));
        Run run = check(orders(standby(Role.STANDBY, 0L, 0L, 1)), "--node-id", "3");
        assertThat(run.out()).isEqualTo("""
                Node "orders-3":
                \tServer role: OK (node is standby)
                \tReplication lag: OK (0 seconds, 0 bytes)
                \tWAL archiving: OK (3 pending archive ready files)
                \tUpstream connection: OK (node is attached to orders-1 (ID: 1))
                \tDownstream servers: OK (no downstream nodes)
                \tReplication slots: OK (1 active)
                \tMissing physical replication slots: OK (node has no missing physical replication slots)
                \tLease: OK (N/A - node is standby)
                \tAgent: OK (last heartbeat 340 ms ago)
                """);
        assertThat(run.code()).isEqualTo(ExitCode.SUCCESS);
    }

    @Test
    void singleCheckUsesNagiosExitCodes() {
        ClusterStatus lagging = orders(standby(Role.STANDBY, 5_000L, 301_500L, 1));
        assertThat(check(lagging, "--node-id", "3", "--replication-lag").out())
                .isEqualTo("WARNING (301 seconds, 5000 bytes, warning threshold: 300)\n");
        Run nagios = check(lagging, "--node-id", "3", "--replication-lag", "--nagios");
        assertThat(nagios.out())
                .isEqualTo("REPMGR_REPLICATION_LAG WARNING: 301 seconds, 5000 bytes, warning threshold: 300"
                        + " | lag=301;300;600\n");
        assertThat(nagios.code().code()).isEqualTo(1);

        Run critical = check(orders(standby(Role.STANDBY, 5_000L, 600_000L, 1)), "--node-id", "3", "--replication-lag");
        assertThat(critical.code().code()).isEqualTo(2);
        Run unknown = check(orders(standby(Role.STANDBY, 5_000L, null, 1)), "--node-id", "3", "--replication-lag");
        assertThat(unknown.out()).startsWith("UNKNOWN (");
        assertThat(unknown.code().code()).isEqualTo(3);
    }

    /// The lag is still below the threshold when replay stops.
    @Test
    void stoppedReplayIsCriticalImmediately() {
        String issue = "orders-3: it replays nothing more: max_connections is 100 here, but 120 on the primary.";
        ClusterStatus stalled = ClusterFixtures.orders(
                ClusterStatus.Health.DEGRADED, List.of(issue), standby(Role.STANDBY, 200L, 1_000L, 1));
        assertThat(check(stalled, "--node-id", "3", "--replication-lag").out()).isEqualTo("CRITICAL (" + issue + ")\n");
        assertThat(check(stalled, "--node-id", "2", "--replication-lag").out()).startsWith("OK (");
    }

    @Test
    void readsThresholdsFromConfigurationFile() throws IOException {
        Path conf = Files.writeString(
                directory.resolve("agent.conf"),
                "cluster=orders\nnode_id=3\nreplication_lag_warning=10\nreplication_lag_critical = 20 # s\n");
        Run run = check(
                orders(standby(Role.STANDBY, 5_000L, 20_000L, 1)),
                "-f",
                conf.toString(),
                "--replication-lag",
                "--nagios");
        assertThat(run.out()).endsWith("critical threshold: 20 | lag=20;10;20\n");
        assertThat(run.code()).isEqualTo(ExitCode.CHECK_CRITICAL);
    }

    @Test
    void roleMismatchIsCritical() {
        Run run = check(orders(standby(Role.PRIMARY, 0L, 0L, 1)), "--node-id", "3", "--role");
        assertThat(run.out()).isEqualTo("CRITICAL (node is registered as standby but running as primary)\n");
        assertThat(run.code()).isEqualTo(ExitCode.CHECK_CRITICAL);
    }

    @Test
    void detachedStandbyFailsUpstreamAndDownstreamChecks() {
        ClusterStatus detached = orders(standby(Role.STANDBY, 0L, 0L, null));
        assertThat(check(detached, "--node-id", "3", "--upstream").out())
                .isEqualTo("CRITICAL (node is not attached to an upstream)\n");
        assertThat(check(detached, "--node-id", "1", "--downstream", "--nagios").out())
                .isEqualTo("REPMGR_DOWNSTREAM_SERVERS CRITICAL: 1 of 2 downstream nodes not attached; missing: orders-3"
                        + " (ID: 3) | attached=1 missing=1\n");
    }

    @Test
    void slotAndArchiveChecksUseAgentData() {
        NodeStatus third = standby(Role.STANDBY, 0L, 0L, 1);
        assertThat(check(orders(third), "--node-id", "2", "--slots").out())
                .isEqualTo("UNKNOWN (no data from the node's agent)\n");
        agent.returning("/api/v1/node", agentReport(Map.of("repmgr_slot_4", 0L, "old", 9L), List.of("old"), 128L));
        assertThat(check(orders(third), "--node-id", "3", "--slots", "--nagios").out())
                .isEqualTo("REPMGR_INACTIVE_SLOTS CRITICAL: 1 of 2 physical replication slots is inactive: old"
                        + " | slots=2;1\n");
        assertThat(check(orders(third), "--node-id", "3", "--archive-ready").code())
                .isEqualTo(ExitCode.CHECK_CRITICAL);
    }

    @Test
    void reportsMissingSlot() {
        NodeStatus primary = ClusterFixtures.healthyOrders().nodes().getFirst();
        agent.returning("/api/v1/node", agentReport(Map.of("repmgr_slot_2", 0L), List.of(), 0L));
        NodeStatus withAgent = new NodeStatus(
                primary.node(),
                ClusterFixtures.profile("orders", 1, agent.url()),
                primary.role(),
                primary.status(),
                primary.reported());
        ClusterStatus healthy = ClusterFixtures.healthyOrders();
        ClusterStatus cluster = new ClusterStatus(
                healthy.cluster(),
                healthy.health(),
                healthy.standing(),
                healthy.primary(),
                List.of(withAgent, healthy.nodes().get(1), healthy.nodes().get(2)));
        assertThat(check(cluster, "--node-id", "1", "--missing-slots").out())
                .isEqualTo("CRITICAL (1 physical replication slot is missing: repmgr_slot_3)\n");
        assertThat(check(cluster, "--node-id", "1", "--lease").out()).isEqualTo("OK (held)\n");
    }

    @Test
    void lagBehindAStaleUpstreamIsUnknown() {
        ClusterStatus cluster = ClusterFixtures.orders(
                ClusterStatus.Health.OK, List.of(), ClusterFixtures.standby(3, "  running", 1L << 30, 0L));

        assertThat(check(cluster, "--node-id", "3", "--replication-lag").out()).startsWith("UNKNOWN");
    }

    @Test
    void printsCsvAndJson() {
        Run csv = check(ClusterFixtures.ordersWithALostStandby(), "--node-id", "3", "--csv");
        assertThat(csv.out()).contains("\"Server role\",\"OK\",\"node is standby\"\n");
        assertThat(csv.out()).contains("\"Agent\",\"CRITICAL\",\"last heartbeat 340 ms ago\"\n");
        assertThat(csv.code()).isEqualTo(ExitCode.ISSUES_FOUND);
        Run json = check(ClusterFixtures.healthyOrders(), "--node-id", "3", "--upstream", "--json");
        assertThat(json.out()).contains("\"check\"").contains("UPSTREAM").contains("\"status\"");
    }

    @Test
    void rejectsConflictingOptions() {
        assertThat(check(ClusterFixtures.healthyOrders(), "--node-id", "3", "--nagios")
                        .err())
                .startsWith("pgbaton: --nagios requires a single check: --role, ");
        assertThat(check(ClusterFixtures.healthyOrders(), "--node-id", "3", "--role", "--csv")
                        .err())
                .startsWith("pgbaton: --csv cannot be used with a single check");
        assertThat(check(ClusterFixtures.healthyOrders(), "--node-id", "3", "--role", "--slots")
                        .code())
                .isEqualTo(ExitCode.BAD_CONFIG);
    }

    private static ClusterStatus orders(NodeStatus third) {
        return ClusterFixtures.orders(ClusterStatus.Health.OK, List.of(), third);
    }

    /// Returns node 3, whose agent is the stub.
    private NodeStatus standby(Role runsAs, Long lagBytes, @Nullable Long lagMillis, @Nullable Integer upstream) {
        NodeStatus healthy = ClusterFixtures.standby(3, "  running", lagBytes, lagMillis);
        NodeStatus.Position position = healthy.reported().position();
        return new NodeStatus(
                healthy.node(),
                ClusterFixtures.profile("orders", 3, agent.url()),
                Role.STANDBY,
                healthy.status(),
                new NodeStatus.Reported(
                        340,
                        ServerState.RUNNING,
                        runsAs,
                        "none",
                        new NodeStatus.Position(
                                position == null ? null : position.timeline(),
                                position == null ? null : position.lsn(),
                                lagBytes,
                                lagMillis,
                                upstream == null ? null : new NodeId(upstream))));
    }

    private static AgentClient.Node agentReport(
            Map<String, Long> slots, List<String> idle, @Nullable Long archiveReady) {
        Heartbeat heartbeat = new Heartbeat(
                ClusterFixtures.ORDERS,
                new NodeId(3),
                new Heartbeat.Beat("boot", 1, 500),
                new Heartbeat.Standing(new Term(7), new Term(7), Term.NONE, 41),
                new Heartbeat.Server(ServerState.RUNNING, Role.STANDBY, null, null, null),
                null);
        return new AgentClient.Node(heartbeat, 12, slots, idle, Map.of(), archiveReady);
    }
}
