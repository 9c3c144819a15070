package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The primary's host is lost while the only voter lags and the standby site has every commit (rules F12, P6).
@Tag("long")
class AcceptLossTest {

    private static final NodeId REMOTE = new NodeId(3);
    private static final String ROWS = "SELECT count(*) FROM paid";

    @Test
    void promotesNamedNodeAtStandbySite() throws Exception {
        Sandbox sandbox = Sandbox.up("--clusters=1", "--standbys=2");
        try {
            Fleet fleet = sandbox.fleet();
            ClusterPlan cluster = fleet.plan().clusters().getFirst();
            NodePlan remote = cluster.nodes().getLast();
            Files.writeString(fleet.folder().agentConf(remote), "location = west\n", StandardOpenOption.APPEND);
            fleet.host(remote).reload();
            eventually(() -> view(fleet)
                    .member(REMOTE)
                    .orElseThrow()
                    .profile()
                    .election()
                    .location()
                    .equals("west"));
            succeeds(sandbox, "site set orders --standby west");
            eventually(() -> !view(fleet).member(REMOTE).orElseThrow().electable());

            losePrimaryWhileVoterLags(sandbox, fleet, cluster.nodes());
            eventually(() -> view(fleet).phase() instanceof Phase.Halted);
            assertThat(sandbox.pgbaton("standby", "switchover", "--cluster", "orders", "--to", "n2")
                            .errors())
                    .contains("a switchover could lose data");
            succeeds(sandbox, "cluster accept-loss orders --to-node-id 3 --unreachable-stopped");

            assertThat(fleet.servers().requirePrimary(cluster)).isEqualTo(remote);
            assertThat(number(fleet, remote, ROWS)).isEqualTo(1000);
            eventually(() -> number(fleet, cluster.nodes().get(1), ROWS) == 1000);
        } finally {
            sandbox.close();
        }
    }

    private static void losePrimaryWhileVoterLags(Sandbox sandbox, Fleet fleet, List<NodePlan> nodes)
            throws SQLException {
        NodePlan primary = nodes.getFirst();
        long sender = number(fleet, primary, "SELECT pid FROM pg_stat_replication WHERE application_name = 'n2'");
        long receiver = number(fleet, nodes.get(1), "SELECT pid FROM pg_stat_wal_receiver");
        Signal.STOP.sendTo(List.of(sender, receiver));
        try {
            fleet.servers()
                    .execute(
                            primary,
                            "postgres",
                            List.of(
                                    "SELECT pg_logical_emit_message(true, 'test', repeat('x', 40000000))",
                                    "CREATE TABLE paid AS SELECT generate_series(1, 1000) AS id"));
            eventually(() -> number(fleet, nodes.getLast(), ROWS) == 1000);
            eventually(() ->
                    sandbox.pgbaton("cluster", "what-if", "orders").output().contains("above the limit"));
            fleet.host(primary).kill(FaultTarget.HOST);
        } finally {
            Signal.CONT.sendTo(receiver);
        }
    }

    private static long number(Fleet fleet, NodePlan node, String sql) throws SQLException {
        try (Connection connection = fleet.servers().connect(node, Secrets.SUPERUSER, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }

    private static ClusterView view(Fleet fleet) {
        return new FailoverApi(fleet.login()).view("orders");
    }

    private static void succeeds(Sandbox sandbox, String command) throws Exception {
        Sandbox.Result result = sandbox.pgbaton(command.split(" ", -1));
        assertThat(result.status()).as(result.output() + result.errors()).isZero();
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(condition);
    }
}
