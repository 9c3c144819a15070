package io.pgbaton.realcluster;

import static io.pgbaton.realcluster.Sandbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.fleet.plan.FleetDirectory;
import io.pgbaton.fleet.plan.FleetPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Runs the lifecycle procedures of docs/operations exactly as they are written, in one secured fleet. The procedures
/// of one cluster run in order, and the clusters run concurrently.
@Tag("features")
class LifecycleTest {

    private static final int NEWEST_VERSION = 18;
    private static final String STOP = "systemctl stop pgbaton-agent";
    private static final List<RunbookHost> HOSTS = new CopyOnWriteArrayList<>();

    @RegisterExtension
    static final Sandbox sandbox = Sandbox.with("--clusters", "3", "--standbys", "1");

    private static FleetDirectory fleet;
    private static FleetPlan plan;

    @BeforeAll
    static void findHosts() {
        fleet = sandbox.fleet().folder();
        plan = sandbox.fleet().plan();
        OsUser user = OsUser.forServers();
        PostgresBinaries binaries = PostgresBinaries.find();
        for (NodePlan node : plan.nodes()) {
            user.own(fleet.agentLog(node));
            HOSTS.add(new RunbookHost(fleet, node, user, binaries));
        }
    }

    /// The sandbox does not know the guards that the procedures started.
    @AfterAll
    static void stopGuards() {
        HOSTS.parallelStream().forEach(host -> host.run(STOP));
    }

    @TestFactory
    Stream<DynamicTest> procedures() {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            return Stream.of(
                    check(threads, "point-in-time recovery, removal and its rollback", () -> {
                        recoversDroppedTable(nodesOf("orders"));
                        removesCluster(nodesOf("orders"));
                    }),
                    check(threads, "staging copy and major upgrade", () -> {
                        createsStagingCopy(nodesOf("billing"));
                        upgrades(nodesOf("billing"));
                    }),
                    check(threads, "restarts, and a paused and delayed standby", () -> {
                        changesMaxConnections(nodesOf("stock"));
                        stopsAndStarts(nodesOf("stock"));
                        reportsHeldReplay(nodesOf("stock"));
                    }));
        }
    }

    @FunctionalInterface
    private interface Check {
        void run() throws IOException, InterruptedException;
    }

    private static DynamicTest check(ExecutorService threads, String name, Check check) {
        Future<String> result = threads.submit(() -> {
            check.run();
            return name;
        });
        return DynamicTest.dynamicTest(name, () -> {
            try {
                result.get();
            } catch (ExecutionException e) {
                throw Objects.requireNonNullElse(e.getCause(), e);
            }
        });
    }

    private static void recoversDroppedTable(List<RunbookHost> nodes) throws IOException, InterruptedException {
        RunbookHost primary = nodes.getFirst();
        Path backup = fleet.node(primary.node()).resolve("backup");
        Path archive = fleet.node(primary.node()).resolve("archive");
        primary.run("pg_basebackup -c fast -D " + backup);
        primary.query("CREATE TABLE accounts AS SELECT generate_series(1, 1000)");
        String target = primary.query("SELECT clock_timestamp()");
        primary.query("DROP TABLE accounts; CREATE TABLE later (); SELECT pg_switch_wal()");
        primary.run("mkdir " + archive + "; cp \"$PGDATA\"/pg_wal/0* " + archive);
        eventually(() ->
                assertThat(nodes.getLast().query("SELECT to_regclass('later')")).isEqualTo("later"));

        follow(
                "point-in-time-recovery.md",
                "Procedure",
                nodes,
                Map.of("BACKUP", backup.toString(), "ARCHIVE", archive.toString(), "TARGET_TIME", target));

        awaitWhole(nodes);
        primary.query("INSERT INTO accounts VALUES (1001)");
        awaitOnAll(nodes, "SELECT count(*), to_regclass('later') IS NULL FROM accounts", "1001|t");
        assertThat(fleet.dataDirectory(primary.node()).resolve("recovery.signal"))
                .doesNotExist();
        // The target must not return at the next start.
        primary.run("pgbaton node service --cluster $CLUSTER --node-id $NODE_ID --action=restart");
        primary.query("INSERT INTO accounts VALUES (1002)");
        awaitOnAll(nodes, "SELECT count(*) FROM accounts", "1002");
    }

    private static void removesCluster(List<RunbookHost> nodes) throws IOException, InterruptedException {
        RunbookHost primary = nodes.getFirst();
        ExternalCommand.Result refused = primary.tryToRun("pgbaton cluster remove $CLUSTER", primary.variables());
        assertThat(refused.output()).contains("n1 is running");
        assertThat(refused.status()).isEqualTo(1);

        follow("removing-a-cluster.md", "Procedure", nodes, Map.of());
        assertThat(view(primary).at("/phase/in").asText()).isEqualTo("unregistered");
        awaitEvent(primary, "cluster_removed", "removed the cluster");

        follow("removing-a-cluster.md", "Rollback", nodes, Map.of());
        awaitWhole(nodes);

        follow("removing-a-cluster.md", "Procedure", nodes, Map.of());
        eventually(() -> assertThat(sandbox.pgbaton("fleet", "show").output())
                .contains("billing")
                .doesNotContain(primary.node().cluster()));
    }

    private static void createsStagingCopy(List<RunbookHost> production) throws IOException, InterruptedException {
        RunbookHost source = production.getLast();
        production.getFirst().query("CREATE TABLE copied AS SELECT 1");
        awaitOnAll(production, "TABLE copied", "1");
        RunbookHost staging = installStagingHost(source);

        follow(
                "staging-copies.md",
                "Procedure",
                List.of(staging),
                Map.of("SOURCE", source.node().conninfo("pgbaton", "postgres")));

        assertThat(staging.query("INSERT INTO copied VALUES (2); SELECT count(*) FROM copied"))
                .isEqualTo("2");
        assertThat(Files.readString(fleet.postgresLog(staging.node())))
                .contains("entering standby mode")
                .doesNotContain("started streaming WAL");
        awaitEvent(staging, "setting_overruled", "copy from cluster billing");
        awaitWhole(production);
        follow("removing-a-cluster.md", "Procedure", List.of(staging), Map.of());
    }

    /// Configures and enrolls a host like `source`, with another cluster name and other ports.
    private static RunbookHost installStagingHost(RunbookHost source) throws IOException {
        NodePlan from = source.node();
        NodePlan node = new NodePlan(
                "staging",
                from.number(),
                from.host(),
                new NodePlan.Ports(
                        from.postgresPort() + 1,
                        from.agentPort() + 1,
                        from.ports().peers() + 1));
        Path credentials = fleet.node(node).resolve("credentials");
        String conf = Files.readString(fleet.agentConf(from))
                .replace("cluster = '" + from.cluster(), "cluster = '" + node.cluster())
                .replace(fleet.node(from).toString(), fleet.node(node).toString())
                .replace(fleet.credentials(from).toString(), credentials.toString())
                .replaceAll("\\b" + from.postgresPort() + "\\b", Integer.toString(node.postgresPort()))
                .replace(":" + from.agentPort(), ":" + node.agentPort())
                .replace(":" + from.ports().peers(), ":" + node.ports().peers());
        RunbookHost host = new RunbookHost(fleet, node, source.user(), source.binaries());
        HOSTS.add(host);
        host.run("mkdir -p \"$NODE_HOME\"; cat >\"$CONF\" <<'END'\n" + conf + "\nEND\n"
                + "pgbaton security issue node/$CLUSTER/$NODE_ID --hosts " + node.host() + " --output " + credentials);
        return host;
    }

    private static void upgrades(List<RunbookHost> nodes) throws IOException, InterruptedException {
        PostgresBinaries newest = PostgresBinaries.assumeVersion(NEWEST_VERSION);
        RunbookHost primary = nodes.getFirst();
        primary.query("CREATE TABLE kept AS SELECT 1");
        primary.query("ALTER SYSTEM SET work_mem = '5MB'");
        String checksums = primary.query("SHOW data_checksums").equals("on") ? "--" : "--no-";

        follow(
                "major-upgrade.md",
                "Procedure",
                nodes,
                Map.of(
                        "OLD_BIN",
                        primary.binaries().directory().toString(),
                        "NEW_BIN",
                        newest.directory().toString(),
                        "SUPERUSER",
                        "pgbaton",
                        "INITDB_OPTIONS",
                        "--no-sync --encoding=UTF8 --locale=C " + checksums + "data-checksums"));

        awaitWhole(nodes);
        primary.query("INSERT INTO kept VALUES (2)");
        awaitOnAll(
                nodes,
                "SELECT count(*), current_setting('server_version_num')::int / 10000, current_setting('work_mem') FROM kept",
                "2|" + NEWEST_VERSION + "|5MB");
    }

    private static void changesMaxConnections(List<RunbookHost> nodes) throws IOException, InterruptedException {
        follow("restarting.md", "Raising max_connections", nodes, Map.of("MAX_CONNECTIONS", "120"));
        follow("restarting.md", "Restarting in place", nodes, Map.of());
        awaitOnAll(nodes, "SHOW max_connections", "120");
        awaitWhole(nodes);

        follow("restarting.md", "Lowering max_connections", nodes, Map.of("MAX_CONNECTIONS", "60"));
        awaitOnAll(nodes, "SHOW max_connections", "60");
        awaitWhole(nodes);
    }

    private static void stopsAndStarts(List<RunbookHost> nodes) throws IOException, InterruptedException {
        RunbookHost primary = nodes.getFirst();
        primary.query("CREATE UNLOGGED TABLE sessions AS SELECT 1; CREATE TABLE logged AS SELECT 1");

        follow("restarting.md", "Stopping a whole cluster", nodes, Map.of());
        assertThat(primary.run("pg_controldata \"$PGDATA\"")).containsPattern("state: +shut down\n");
        follow("restarting.md", "Starting a whole cluster", nodes, Map.of());

        awaitWhole(nodes);
        awaitOnAll(nodes, "TABLE logged", "1");
        assertThat(primary.query("TABLE sessions")).isEmpty();
        awaitEvent(primary, "unlogged_tables_reset", "unlogged tables are emptied");
    }

    /// The restart opens a timeline that the delayed standby does not reach.
    private static void reportsHeldReplay(List<RunbookHost> nodes) {
        RunbookHost primary = nodes.getFirst();
        RunbookHost standby = nodes.getLast();
        standby.query("SELECT pg_wal_replay_pause()");
        primary.query("INSERT INTO logged VALUES (2)");
        awaitShown(primary, "running, paused");
        standby.query("SELECT pg_wal_replay_resume()");

        standby.run(
                "sed -i '/^priority/d' \"$CONF\"; printf '%s\\n' 'priority = 0' \"recovery_min_apply_delay = '1h'\" >>\"$CONF\";"
                        + " systemctl reload pgbaton-agent");
        eventually(
                () -> assertThat(standby.query("SHOW recovery_min_apply_delay")).isEqualTo("1h"));
        primary.query("INSERT INTO logged VALUES (3)");
        primary.run("pgbaton node service --cluster $CLUSTER --node-id $NODE_ID --action=restart");
        awaitShown(primary, "running, delayed");
        assertThat(standby.query("SELECT max(x) FROM logged AS t(x)")).isEqualTo("2");
    }

    private static void awaitShown(RunbookHost host, String status) {
        eventually(() -> assertThat(host.tryToRun("pgbaton cluster show $CLUSTER", host.variables())
                        .output())
                .contains(status)
                .doesNotContainIgnoringCase("on timeline")
                .doesNotContain("not attached"));
    }

    /// Runs a section of a page, and checks that its dry runs change nothing.
    private static void follow(String page, String heading, List<RunbookHost> nodes, Map<String, String> variables)
            throws IOException, InterruptedException {
        Runbook runbook = Runbook.read(page);
        for (Runbook.Step step : runbook.steps(heading, nodes)) {
            for (RunbookHost host : step.hosts()) {
                boolean dryRun = step.script().contains("--dry-run");
                List<JsonNode> before = dryRun ? leadership(host) : List.of();
                String output = host.run(step.script(), runbook.variables(host, variables));
                System.out.printf(
                        "%s %s%n%s%n%s%n%n",
                        LocalTime.now(ZoneOffset.UTC), host.node().label(), step.script(), output);
                if (dryRun) {
                    assertThat(output).endsWith("dry run: nothing was changed");
                    assertThat(leadership(host)).as(step.script()).isEqualTo(before);
                }
            }
        }
    }

    /// Returns the term, primary, system identifier and phase, or an empty list for a cluster that has no primary.
    private static List<JsonNode> leadership(RunbookHost host) throws IOException, InterruptedException {
        JsonNode view;
        try {
            view = view(host);
        } catch (IllegalStateException e) {
            assertThat(e).hasMessageContaining("Unknown cluster");
            return List.of();
        }
        return view.path("reign").hasNonNull("primary") ? List.of(view.path("reign"), view.path("phase")) : List.of();
    }

    private static JsonNode view(RunbookHost host) throws IOException, InterruptedException {
        return sandbox.get(ServiceKind.FAILOVER.url(plan) + "/api/v1/clusters/"
                + host.node().cluster() + "/view");
    }

    /// Waits until the first node is the primary and all others are electable standbys.
    private static void awaitWhole(List<RunbookHost> nodes) {
        RunbookHost primary = nodes.getFirst();
        eventually(() -> {
            JsonNode view = view(primary);
            assertThat(view.at("/phase/in").asText()).isEqualTo("steady");
            assertThat(view.at("/reign/primary").asInt())
                    .isEqualTo(primary.node().number());
            assertThat(view.path("members"))
                    .hasSameSizeAs(nodes)
                    .allMatch(member -> member.path("electable").asBoolean());
            assertThat(primary.query("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"))
                    .isEqualTo(Integer.toString(nodes.size() - 1));
        });
    }

    private static void awaitOnAll(List<RunbookHost> nodes, String sql, String expected) {
        nodes.forEach(node -> eventually(() -> assertThat(node.query(sql)).isEqualTo(expected)));
    }

    private static void awaitEvent(RunbookHost host, String event, String details) {
        eventually(() -> assertThat(host.run("pgbaton cluster event --cluster $CLUSTER --json --event " + event))
                .contains(details));
    }

    private static List<RunbookHost> nodesOf(String cluster) {
        return HOSTS.stream()
                .filter(host -> host.node().cluster().equals(cluster))
                .toList();
    }
}
