package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.fleet.access.Promtool;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the CLI against a real cluster of three nodes: every command, every dry run, and every refusal that a
/// healthy cluster can produce, with its exit code.
@Tag("operations")
class EveryCommandTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension
    static final Sandbox sandbox = Sandbox.with("--clusters", "1", "--standbys", "2");

    @BeforeAll
    static void configureServiceCommands() throws IOException {
        for (int node = 1; node <= 3; node++) {
            Files.writeString(sandbox.agentConf(node), serviceCommands(node), StandardOpenOption.APPEND);
        }
    }

    /// Like a service manager's, the stop command returns when the guard has exited.
    private static String serviceCommands(int node) throws IOException {
        Path guard = sandbox.agentState(node).resolve("guard.pid");
        String stop = "pid=$(sed -n s/^pid=//p " + guard + "); kill $pid; while kill -0 $pid; do sleep 0.1; done";
        return "agent_service_start_command = '" + String.join(" ", sandbox.command("start", "orders/n" + node)) + "'\n"
                + "agent_service_stop_command = '" + stop + "'\n";
    }

    @BeforeEach
    void restoreCluster() throws IOException, InterruptedException {
        sandbox.restore();
    }

    private static Sandbox.Result pgbaton(String command) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(command.strip().split("\\s+")));
        if (!arguments.getFirst().equals("fleet") && !arguments.contains("-f")) {
            arguments.addAll(List.of("--cluster", "orders"));
        }
        return sandbox.pgbaton(arguments.toArray(String[]::new));
    }

    private static Sandbox.Result succeeds(String command) throws IOException, InterruptedException {
        Sandbox.Result result = pgbaton(command);
        assertThat(result.status())
                .as(command + ": " + result.errors() + result.output())
                .isZero();
        return result;
    }

    private static JsonNode view() throws IOException, InterruptedException {
        return succeeds("service status --json").json().get(0);
    }

    private static void awaitHealthy() {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            Sandbox.Result shown = pgbaton("cluster show");
            assertThat(shown.status()).as(shown.output()).isZero();
            assertThat(shown.output().lines().filter(line -> line.contains("running")))
                    .hasSize(3);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster show",
                "cluster show --compact",
                "cluster show --csv",
                "cluster show --json",
                "cluster topology",
                "cluster topology --json",
                "cluster watch --count 1",
                "cluster event",
                "cluster events --limit 3 --compact",
                "cluster event --csv",
                "cluster event --json --node-id 1",
                "cluster history --last 90s",
                "cluster history --csv",
                "cluster history --json",
                "cluster explain --json",
                "cluster what-if",
                "cluster policy show",
                "cluster policy show --json",
                "cluster hba show",
                "cluster hba history --json",
                "cluster rotate-password --dry-run",
                "fleet drill --dry-run",
                "cluster what-if n2 --json",
                "cluster matrix",
                "cluster matrix --csv",
                "cluster crosscheck --json",
                "fleet show",
                "fleet show --csv",
                "fleet show --json",
                "fleet watch --count 1",
                "service status",
                "daemon status",
                "node status --node-id 1",
                "node status --node-id 2 --csv",
                "node status --node-name n2 --json",
                "standby status --node-id 2",
                "node check --node-id 1",
                "node check --node-id 2 --csv",
                "node check --node-id 2 --json",
                "node check --node-id 2 --role",
                "node check --node-id 2 --replication-lag --nagios",
                "node check --node-id 1 --archive-ready",
                "node check --node-id 2 --upstream",
                "node check --node-id 1 --downstream",
                "node check --node-id 1 --slots",
                "node check --node-id 1 --missing-slots",
                "node check --node-id 1 --lease",
                "node check --node-id 3 --repmgrd",
                "node service --list-actions",
            })
    void readOnlyCommandSucceedsOnHealthyCluster(String command) throws IOException, InterruptedException {
        assertThat(succeeds(command).output()).isNotBlank();
    }

    @Test
    void csvHasRepmgrColumns() throws IOException, InterruptedException {
        assertThat(succeeds("cluster show --csv").output()).isEqualTo("1,0,0\n2,0,1\n3,0,1\n");
        assertThat(succeeds("cluster matrix --csv").output()).hasLineCount(9).startsWith("1,1,0\n1,2,0\n");
        assertThat(succeeds("cluster event --csv --limit 1 --node-id 1").output())
                .matches("\\d,n?\\d?,[a-z_]+,[tf],\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\n");
    }

    /// The values are the port offsets of the failover service, the monitor and the notifier.
    @ParameterizedTest
    @ValueSource(ints = {41, 42, 43})
    void servesPlainTextMetricsUnlessOpenMetricsIsRequested(int service) throws IOException, InterruptedException {
        HttpResponse<String> plain = sandbox.metrics(service, "*/*");
        HttpResponse<String> open = sandbox.metrics(service, "application/openmetrics-text;version=1.0.0,*/*;q=0.1");

        assertThat(plain.headers().firstValue("Content-Type").orElseThrow())
                .startsWith("text/plain;")
                .contains("0.0.4");
        assertThat(Promtool.problems(plain.body())).isEmpty();
        assertThat(open.headers().firstValue("Content-Type").orElseThrow()).startsWith("application/openmetrics-text");
        assertThat(open.body()).endsWith("# EOF\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {41, 42, 43})
    void rejectsCrossOriginRequest(int service) throws IOException, InterruptedException {
        String switchover = "{\"by\":\"a page\",\"wish\":{\"type\":\"switchover\"}}";

        HttpResponse<String> response =
                sandbox.post(service, "/api/v1/clusters/orders/requests", "http://page.example", switchover);

        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(response.headers().firstValue("Content-Security-Policy")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "standby switchover --dry-run",
                "standby switchover --to n2 --dry-run",
                "standby switchover --to n2 --at 03:00 --dry-run",
                "standby follow --node-id 3 --upstream-node-id 2 --dry-run",
                "standby unregister --node-id 3 --dry-run",
                "node service --action=stop --node-id 3 --dry-run",
                "node service --action=restart --checkpoint --node-id 3 --dry-run",
                "node service --action=restart --node-id 1 --dry-run",
                "node service --action=reload --node-id 1 --dry-run",
                "node service --action=checkpoint --node-id 1 --dry-run",
                "service pause --for 2h --dry-run",
                "cluster detach --dry-run",
                "cluster label team=payments --dry-run",
                "node tag --node-id 2 noloadbalance=true --dry-run",
                "cluster cleanup --keep-history 7 --dry-run",
            })
    void dryRunPrintsPlanAndChangesNothing(String command) throws IOException, InterruptedException {
        JsonNode before = view();

        assertThat(succeeds(command).output()).endsWith("dry run: nothing was changed\n");

        assertThat(view().get("version")).isEqualTo(before.get("version"));
    }

    /// Each unmet precondition is reported in one line with repmgr's exit code, with and without `--dry-run`.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        primary register --node-id 1              | 8  | the cluster already has a primary: n1
        primary register --node-id 2              | 8  | the cluster already has a primary: n1
        primary register --node-id 2 --force      | 8  | the cluster already has a primary, and n1 is running
        cluster remove                            | 1  | n1 is running; pause automatic failover and stop
        primary unregister --node-id 1            | 1  | n1 is the primary; run `pgbaton standby switchover`
        primary unregister --node-id 1 --force    | 1  | n1 is the primary; run `pgbaton standby switchover`
        standby clone --node-id 2                 | 1  | the data directory of n2 is not empty
        standby register --node-id 2              | 1  | n2 is already a member of the cluster
        standby unregister --node-id 9            | 1  | node 9 is not a member
        standby unregister --node-id 1            | 1  | n1 is the primary
        witness register --node-id 2              | 1  | n2 is already a member of the cluster
        witness unregister --node-id 2            | 1  | node 2 (n2) is not a witness: use pgbaton standby unregister
        standby promote --node-id 1               | 8  | n1 is already the primary
        standby promote --node-id 2               | 8  | primary n1 is not down; to replace it, run
        standby promote --node-id 9               | 8  | node 9 is not a server of this cluster
        standby follow --node-id 1                | 1  | n1 is the primary and cannot follow another node
        standby follow --node-id 3 --upstream-node-id 3 | 1  | node 3 is not another server of this cluster
        standby follow --node-id 3 --upstream-node-id 9 | 1  | node 9 is not another server of this cluster
        standby switchover --to 1                 | 18 | n1 is already the primary
        standby switchover --cancel               | 18 | no switchover is planned
        standby switchover --to 2 --at 2020-01-01T00:00:00Z | 18 | is in the past
        node reinit --node-id 1                   | 1  | n1 is the primary
        node rejoin --node-id 1                   | 1  | n1 is the primary
        node rejoin --node-id 2                   | 1  | n2 is already a streaming standby
        node rejoin --node-id 9                   | 1  | node 9 is not a server of this cluster
        node service --action=stop --node-id 1    | 1  | n1 is the primary; run `pgbaton standby switchover`
        node service --action=start --node-id 1   | 1  | n1 is the primary and is already running
        node service --action=start --node-id 2   | 1  | n2 is already running
        node service --action=reload --node-id 9  | 1  | node 9 is not a member of this cluster
        service unpause                           | 1  | automatic failover is not paused
        cluster label --remove team               | 1  | label team was not set by a command
        cluster acknowledge                       | 1  | there is no failover to acknowledge
        cluster accept-loss                       | 1  | primary n1 is not down
        """)
    void refusesInvalidCommandInOneLine(String command, int code, String line)
            throws IOException, InterruptedException {
        JsonNode before = view();

        for (String dryRun : List.of(" --dry-run", "")) {
            Sandbox.Result result = pgbaton(command + dryRun + " --quiet");
            assertThat(result.errors()).contains(line).startsWith("pgbaton: ").hasLineCount(1);
            assertThat(result.status()).as(result.errors()).isEqualTo(code);
        }

        assertThat(view().get("version")).isEqualTo(before.get("version"));
    }

    @Test
    void pauseLastsUntilUnpause() throws IOException, InterruptedException {
        assertThat(succeeds("service pause --for 2h --reason test").output()).contains("is paused until ");
        assertThat(succeeds("service status").output()).contains("paused by ", "test");
        assertThat(succeeds("daemon unpause").output()).contains("automatic failover of orders is on again");
    }

    @Test
    void cascadesStandbyAndRefusesToUnregisterItsUpstream() throws IOException, InterruptedException {
        succeeds("standby follow --node-id 3 --upstream-node-id 2");
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(succeeds("node status --node-id 3").output()).contains("Upstream node: n2"));

        Sandbox.Result cycle = pgbaton("standby follow --node-id 2 --upstream-node-id 3");
        assertThat(cycle.errors()).contains("n3 streams from n2, so this would create a replication cycle");
        Sandbox.Result upstream = pgbaton("standby unregister --node-id 2");
        assertThat(upstream.errors()).contains("n3 streams from n2").hasLineCount(1);
        assertThat(upstream.status()).isEqualTo(1);

        succeeds("standby follow --node-id 3");
        awaitHealthy();
    }

    @Test
    void runsServiceActions() throws IOException, InterruptedException {
        succeeds("node service --action=checkpoint --node-id 1");
        succeeds("node service --action=reload --node-name n1");
        succeeds("node service --action=restart --checkpoint --node-id 3");
        succeeds("node service --action=stop --node-id 3");

        assertThat(pgbaton("node rejoin --node-id 3").errors()).contains("n3 was stopped by an operator; start it");
        assertThat(pgbaton("node service --action=restart --node-id 3").errors())
                .contains("n3 is down; start it");
        assertThat(pgbaton("standby switchover --to n3 --dry-run").status()).isEqualTo(18);
        assertThat(pgbaton("node check --node-id 3 --role").status()).isEqualTo(2);
        assertThat(pgbaton("cluster show").status()).isEqualTo(25);

        succeeds("node service --action=start --node-id 3");
        awaitHealthy();
    }

    @Test
    void restartsAndReinitializesStandbyDuringPause() throws IOException, InterruptedException {
        Path stray = Files.createFile(sandbox.dataDirectory(3).resolve("base").resolve("stray"));

        succeeds("service pause --reason test");
        succeeds("node service --action=restart --node-id 3");
        assertThat(succeeds("node reinit --node-id 3").output()).contains("node 3 is a standby of orders");
        succeeds("service unpause");

        assertThat(stray).doesNotExist();
        awaitHealthy();
    }

    @Test
    void unregistersAndRegistersStandby() throws IOException, InterruptedException {
        succeeds("standby unregister --node-name n3");
        assertThat(pgbaton("standby switchover --to 3").errors())
                .contains("has no node \"3\"; known nodes: n1 (1), n2 (2)");

        succeeds("standby register --node-id 3 --dry-run");
        succeeds("standby register --node-id 3");
        awaitHealthy();
    }

    @Test
    void stopsAndStartsLocalAgent() throws IOException, InterruptedException {
        String conf = " -f " + sandbox.agentConf(3);
        assertThat(pgbaton("daemon start" + conf).errors())
                .contains("the agent of node 3 on this host is already running");
        assertThat(succeeds("daemon stop --dry-run" + conf).output()).contains("would run: pid=$(sed");

        assertThat(succeeds("daemon stop" + conf).output()).contains("the agent of node 3 on this host is stopped");

        Sandbox.Result again = pgbaton("daemon stop" + conf);
        assertThat(again.errors())
                .contains("the agent of node 3 on this host is not running")
                .hasLineCount(1);
        assertThat(again.status()).isEqualTo(27);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                pgbaton("node check --node-id 3 --agent").status())
                        .isEqualTo(2));
        await().atMost(TIMEOUT).untilAsserted(() -> {
            Sandbox.Result silent = pgbaton("standby switchover --to n3 --dry-run");
            assertThat(silent.errors()).contains("no recent heartbeat from the agent of n3");
            assertThat(silent.status()).isEqualTo(18);
        });

        succeeds("daemon start --wait 60" + conf);
        awaitHealthy();
    }

    @Test
    void refusesToStopAgentOfPrimary() throws IOException, InterruptedException {
        Sandbox.Result refused = pgbaton("daemon stop -f " + sandbox.agentConf(1));

        assertThat(refused.errors()).contains("manages the primary", "--force").hasLineCount(1);
        assertThat(refused.status()).isEqualTo(1);
    }

    @Test
    void schedulesCancelsAndRunsSwitchover() throws IOException, InterruptedException {
        succeeds("standby switchover --to n2 --at 2126-11-27T03:00:00Z");
        assertThat(succeeds("service status").output()).contains("2126-11-27");
        succeeds("standby switchover --cancel");
        long next = view().at("/reign/term").asLong() + 1;

        assertThat(succeeds("standby switchover --to n2").output()).contains("n2 is primary of orders, term " + next);
        awaitHealthy();
        assertThat(succeeds("cluster explain").output()).contains("switchover");
    }

    @Test
    void cleanupDeletesSamplesAndEmitsEvent() throws IOException, InterruptedException {
        assertThat(succeeds("cluster cleanup --keep-history 30").output())
                .isEqualTo("done: 0 samples of orders deleted\n");
        Sandbox.eventually(() -> assertThat(succeeds("cluster cleanup --node-id 3 --json")
                        .json()
                        .get("samples")
                        .asLong())
                .isPositive());

        assertThat(succeeds("cluster event --event cluster_cleanup").output()).contains("samples of node 3");
        assertThat(pgbaton("cluster cleanup --keep-history -1").status()).isEqualTo(1);
    }

    /// The cluster is paused, so that no automatic failover starts.
    @Test
    void promotesManuallyAndRejoinsLostPrimary() throws IOException, InterruptedException {
        String promotions = "cluster event --event standby_promote --node-id 3 --csv";
        int before = (int) succeeds(promotions).output().lines().count();
        succeeds("service pause --reason by-hand");
        sandbox.run("kill", "orders/n1", "--what", "host");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                pgbaton("standby promote --node-id 3 --dry-run").status())
                        .isZero());
        assertThat(pgbaton("node check --node-id 1 --lease").status()).isNotZero();

        assertThat(succeeds("standby promote --node-id 3").output()).contains("node 3 is primary of orders");

        succeeds("service unpause");
        Sandbox.Result unavailable = pgbaton("node rejoin --node-id 1 --dry-run");
        assertThat(unavailable.errors()).contains("no recent heartbeat from the agent of n1");
        succeeds("daemon start --wait 60 -f " + sandbox.agentConf(1));
        awaitHealthy();
        assertThat(succeeds(promotions).output().lines()).hasSizeGreaterThan(before);
    }

    /// The standbys exceed the lag limit, so none is promoted until an operator accepts the loss.
    @Test
    void promotesOnlyAfterLossIsAccepted() throws IOException, InterruptedException, SQLException {
        for (String standby : List.of("orders/n2", "orders/n3")) {
            sandbox.run("kill", standby, "--what", "host");
        }
        Lsn written = writeMoreThanMaximumLag(1);
        await().atMost(TIMEOUT).until(() -> reportedLsn(1).compareTo(written) >= 0);
        sandbox.run("kill", "orders/n1", "--what", "host");
        for (String standby : List.of("orders/n2", "orders/n3")) {
            sandbox.run("start", standby);
        }
        await().atMost(TIMEOUT).until(() -> sandbox.view().phase() instanceof Phase.Halted);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                pgbaton("cluster event --event failover_halted").output())
                        .contains("orders"));
        assertThat(view().get("reign").get("primary").asInt()).isEqualTo(1);

        assertThat(succeeds("cluster accept-loss --dry-run").output()).contains("nothing was changed");
        succeeds("cluster accept-loss");

        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(view().get("reign").get("primary").asInt()).isBetween(2, 3));
        sandbox.run("start", "orders/n1");
        awaitHealthy();
    }

    private static Lsn reportedLsn(int node) throws IOException, InterruptedException {
        for (JsonNode found : pgbaton("cluster show --json").json().get("nodes")) {
            if (found.get("node").asInt() == node) {
                return Lsn.parse(found.at("/reported/position/lsn").asText("0/0"));
            }
        }
        throw new AssertionError("no node " + node);
    }

    /// 20 MB; the limit is 16 MiB.
    private static Lsn writeMoreThanMaximumLag(int primary) throws SQLException {
        System.setProperty("org.postgresql.pgpassfile", sandbox.passfile().toString());
        try (Connection connection = DriverManager.getConnection(sandbox.serverUrl(primary) + "?user=pgbaton");
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT pg_logical_emit_message(true, 'test', repeat('x', 20000000))");
            try (ResultSet row = statement.executeQuery("SELECT pg_current_wal_lsn()")) {
                row.next();
                return Lsn.parse(row.getString(1));
            }
        }
    }
}
