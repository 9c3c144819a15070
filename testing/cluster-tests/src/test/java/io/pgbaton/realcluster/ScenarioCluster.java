package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.id.PostgresVersion.Feature;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.MonitorApi;
import io.pgbaton.fleet.access.ServerClient;
import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.SurvivingRows;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/// The scenarios of [MajorVersionsTest] on one cluster of three nodes. Each one leaves the cluster healthy.
final class ScenarioCluster {

    static final String PASSFILE_ENTRY = "*:*:*:baton:least-privilege\n";

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int ROWS_PER_SECOND = 50;

    /// More than the client has in flight, so that some of these rows start after the preceding step.
    private static final int ROWS_PER_STEP = 10;

    private final Sandbox sandbox;
    private final Fleet fleet;
    private final ClusterPlan cluster;
    private final PostgresVersion version;
    private final ServerClient servers;
    private final FailoverApi failover;

    ScenarioCluster(Sandbox sandbox, Fleet fleet, ClusterPlan cluster, int major) {
        this.sandbox = sandbox;
        this.fleet = fleet;
        this.cluster = cluster;
        this.version = new PostgresVersion(major);
        this.servers = new ServerClient(fleet.login(), Duration.ofSeconds(15));
        this.failover = new FailoverApi(fleet.login());
    }

    /// Uses the role of `primary register --create-roles`, or the superuser that its error message asks for.
    void switchesToDocumentedRole() throws IOException, InterruptedException {
        NodePlan primary = servers.requirePrimary(cluster);
        for (NodePlan node : cluster.nodes()) {
            assertThat(sandbox.query(node, "SHOW server_version"))
                    .allMatch(text -> text.startsWith(version.major() + "."));
            Path conf = fleet.folder().agentConf(node);
            Files.writeString(conf, Files.readString(conf).replace("user=pgbaton ", "user=baton "));
        }
        Sandbox.Result created = sandbox.pgbaton(
                "primary",
                "register",
                "--create-roles",
                "--cluster=" + cluster.name(),
                "-f",
                fleet.folder().agentConf(primary).toString(),
                "--superuser-conninfo",
                primary.conninfo(Secrets.SUPERUSER, "postgres") + " connect_timeout=30 passfile=" + sandbox.passfile());
        if (version.has(Feature.GRANTABLE_ADMINISTRATION)) {
            assertThat(created.status()).as(created.errors()).isZero();
            assertThat(sandbox.query(primary, "SELECT rolsuper FROM pg_roles WHERE rolname = 'baton'"))
                    .containsExactly("f");
        } else {
            assertThat(created.errors()).contains("createuser --superuser --replication");
            servers.execute(primary, "postgres", List.of("CREATE ROLE baton LOGIN SUPERUSER REPLICATION"));
        }
        if (version.has(Feature.RESERVED_CONNECTIONS)) {
            assertThat(sandbox.query(primary, """
                            SELECT pg_has_role('baton', 'pg_use_reserved_connections', 'USAGE')
                               AND has_function_privilege('baton', 'pg_log_standby_snapshot()', 'EXECUTE')
                            """)).containsExactly("t");
        }
        servers.execute(primary, "postgres", List.of("ALTER ROLE baton PASSWORD 'least-privilege'"));

        // One agent at a time, as in a rolling upgrade: many starting JVMs starve the broker on a small machine.
        String agents = "SELECT DISTINCT usename FROM pg_stat_activity WHERE application_name = 'pgbaton-agent'";
        for (NodePlan node : cluster.nodes()) {
            fleet.host(node).reload();
            await("the agent of " + node.label() + " uses the role")
                    .untilAsserted(() -> assertThat(sandbox.query(node, agents)).containsExactly("baton"));
        }
        awaitHealthy();
    }

    /// An unknown parameter would be accepted with any value.
    void hasOnlyReviewedParameters() throws IOException {
        assertThat(sandbox.query(servers.requirePrimary(cluster), """
        SELECT lower(name) FROM pg_settings
         WHERE vartype <> 'string' AND context <> 'internal' AND category <> 'Developer Options'
           AND name NOT LIKE '%.%' AND name !~ '^transaction_(isolation|read_only|deferrable)$'
        """))
                .isNotEmpty()
                .isSubsetOf(Files.readString(Path.of("src/test/resources/reviewed-parameters.txt"))
                        .split("\\s+", -1));
    }

    /// The later steps then run with managed rules and rotated passwords.
    void changesAccessAndStaysFit() throws IOException, InterruptedException {
        Path rules = Files.writeString(
                sandbox.passfile().resolveSibling(cluster.name() + ".hba"), "host shop all 10.0.0.0/8 md5");
        sandbox.succeeds("cluster hba apply " + cluster.name() + " " + rules);
        sandbox.succeeds("cluster rotate-password " + cluster.name());
        Sandbox.eventually(() -> assertThat(sandbox.succeeds("cluster what-if " + cluster.name()))
                .doesNotContain("warning"));
    }

    /// The last rows exist only in the WAL of the crashed server, from which the candidate must copy them.
    void losesNoRowInCrash() {
        NodePlan old = servers.requirePrimary(cluster);

        List<AcknowledgedRow> acknowledged = failOverWithSuspendedSenders(old, FaultTarget.POSTMASTER, 2);

        assertThat(rowsOfAllNodes().lost(acknowledged)).isEmpty();
        assertThat(sandbox.query(servers.requirePrimary(cluster), "SELECT DISTINCT usename FROM pg_stat_replication"))
                .containsExactly("baton");
    }

    /// The last rows are lost with the host, so the old primary has diverged.
    void rewindsLostPrimary() {
        NodePlan old = servers.requirePrimary(cluster);

        List<AcknowledgedRow> acknowledged = failOverWithSuspendedSenders(old, FaultTarget.HOST, 2);
        fleet.host(old).start();

        assertThat(rowsOfAllNodes().lost(acknowledged))
                .isNotEmpty()
                .allMatch(row -> row.node().equals(old.name()));
        MonitorApi monitor = new MonitorApi(fleet.login());
        await("node_rejoin reports a rewind")
                .untilAsserted(() -> assertThat(monitor.events(cluster.name(), 100))
                        .filteredOn(event -> event.subject().kind().equals("node_rejoin")
                                && new NodeId(old.number())
                                        .equals(event.subject().node()))
                        .extracting(event -> event.outcome().details())
                        .anyMatch(details -> details.contains("rewound: ")));
    }

    void losesNoRowInSwitchover() {
        NodePlan old = servers.requirePrimary(cluster);
        WriteClient client = WriteClient.start(cluster, servers, ROWS_PER_SECOND);
        try (client) {
            awaitMoreRows(client);
            failover.switchOver(cluster.name(), TIMEOUT);
            awaitRowsOnAnotherNode(client, old);
        }

        assertThat(rowsOfAllNodes().lost(client.log())).isEmpty();
    }

    void clonesStandby() {
        NodePlan primary = servers.requirePrimary(cluster);
        NodePlan standby = cluster.nodes().stream()
                .filter(node -> !node.equals(primary))
                .findFirst()
                .orElseThrow();
        Set<Long> before = SurvivingRows.on(primary, servers).ids();
        fleet.host(standby).kill(FaultTarget.HOST);
        await("the host is down")
                .until(() -> !fleet.host(standby).isGuardRunning()
                        && fleet.data(standby).processes().all().isEmpty());
        TestDirectories.delete(fleet.folder().dataDirectory(standby));
        fleet.host(standby).start();

        String[] clone = {"standby", "clone", "--cluster=" + cluster.name(), "--node-id=" + standby.number()};
        await("the clone succeeds").pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
            Sandbox.Result result = sandbox.pgbaton(clone);
            assertThat(result.status()).as(result.output() + result.errors()).isZero();
        });

        assertThat(rowsOfAllNodes().ids()).isNotEmpty().isEqualTo(before);
    }

    /// One limit is raised and one is lowered, which needs the longest sequence of restarts.
    void changesParametersWithRollingRestart() throws IOException, InterruptedException {
        Sandbox.Result invalid = sandbox.pgbaton("cluster", "config", "set", cluster.name(), "shared_buffers=7TB");
        assertThat(invalid.errors()).contains("MB of shared memory", "nothing was changed");
        WriteClient client = WriteClient.start(cluster, servers, ROWS_PER_SECOND);
        try (client) {
            Sandbox.Result set = sandbox.pgbaton(
                    "cluster", "config", "set", cluster.name(), "max_connections=90", "max_worker_processes=9");
            assertThat(set.output())
                    .as(set.errors())
                    .contains("restart pending for max_connections, max_worker_processes");
            Sandbox.Result restart = sandbox.pgbaton("cluster", "restart", cluster.name(), "--pending");
            assertThat(restart.status()).as(restart.output() + restart.errors()).isZero();
            awaitMoreRows(client);
        }

        assertThat(rowsOfAllNodes().lost(client.log())).isEmpty();
        for (NodePlan node : cluster.nodes()) {
            assertThat(sandbox.query(node, "SHOW max_connections"))
                    .as(node.label())
                    .containsExactly("90");
            assertThat(sandbox.query(node, "SHOW max_worker_processes")).containsExactly("9");
        }
    }

    /// Only one standby has the last rows, so the election must choose it.
    void losesNoRowWithHostInSynchronousMode() {
        NodePlan old = servers.requirePrimary(cluster);
        await("both standbys are synchronous")
                .untilAsserted(() -> assertThat(sandbox.query(old, "SELECT sync_state FROM pg_stat_replication"))
                        .containsExactly("quorum", "quorum"));
        awaitHealthy();

        List<AcknowledgedRow> acknowledged = failOverWithSuspendedSenders(old, FaultTarget.HOST, 1);
        fleet.host(old).start();

        assertThat(rowsOfAllNodes().lost(acknowledged)).isEmpty();
    }

    /// Kills `target` on the primary after a client has written rows that `count` standbys did not receive. Returns
    /// all acknowledged rows, including some from the new primary.
    private List<AcknowledgedRow> failOverWithSuspendedSenders(NodePlan primary, FaultTarget target, int count) {
        WriteClient client = WriteClient.start(cluster, servers, ROWS_PER_SECOND);
        try (client) {
            awaitMoreRows(client);
            // The client needs its table on the next primary.
            long first = client.log().getFirst().id();
            await("the first row is replicated")
                    .until(() -> cluster.nodes().stream()
                            .allMatch(node ->
                                    SurvivingRows.on(node, servers).ids().contains(first)));
            List<Long> senders =
                    sandbox.query(primary, "SELECT pid FROM pg_stat_replication ORDER BY application_name").stream()
                            .limit(count)
                            .map(Long::valueOf)
                            .toList();
            assertThat(senders).hasSize(count);
            Signal.STOP.sendTo(senders);
            awaitMoreRows(client);
            fleet.host(primary).kill(target);
            Signal.KILL.sendTo(senders);
            awaitRowsOnAnotherNode(client, primary);
        }
        return client.log();
    }

    private void awaitMoreRows(WriteClient client) {
        int wanted = client.acknowledged() + ROWS_PER_STEP;
        await("the client writes").until(() -> client.acknowledged() >= wanted);
    }

    private void awaitRowsOnAnotherNode(WriteClient client, NodePlan old) {
        await("a new primary accepts writes")
                .until(() -> client.log().stream().anyMatch(row -> !row.node().equals(old.name())));
    }

    /// Waits until the cluster is healthy and all nodes have the same rows, and returns them.
    private SurvivingRows rowsOfAllNodes() {
        awaitHealthy();
        NodePlan primary = servers.requirePrimary(cluster);
        await("all nodes have the same rows").untilAsserted(() -> {
            Set<Long> ids = SurvivingRows.on(primary, servers).ids();
            assertThat(cluster.nodes())
                    .allMatch(node -> SurvivingRows.on(node, servers).ids().equals(ids));
        });
        return SurvivingRows.on(primary, servers);
    }

    private void awaitHealthy() {
        await("both standbys stream").until(() -> servers.isFullyStreaming(cluster));
        failover.rearm(cluster);
    }

    /// Does not install an exception handler, which the threads of all clusters would share.
    private ConditionFactory await(String condition) {
        return Awaitility.await(cluster.name() + ": " + condition)
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .dontCatchUncaughtExceptions()
                .ignoreExceptionsInstanceOf(FleetException.class);
    }
}
