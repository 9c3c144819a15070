package io.pgbaton.realcluster;

import static io.pgbaton.realcluster.Sandbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.SurvivingRows;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs operations through the CLI on a real cluster, with nodes 1 and 2 at `east` and nodes 3 and 4 at `west`.
@Tag("operations")
class FleetOperationsTest {

    @RegisterExtension
    static final Sandbox sandbox = Sandbox.with(
            "--clusters=1",
            "--standbys=3",
            "--agent=allowed_parameters=ssl_key_file,ssl_passphrase_command,session_preload_libraries",
            "--agent=role_change_timeout=20s");

    private static Fleet fleet;
    private static ClusterPlan cluster;

    @BeforeAll
    static void configureNodes() throws Exception {
        fleet = sandbox.fleet();
        cluster = fleet.plan().clusters().getFirst();
        for (NodePlan node : cluster.nodes()) {
            // the hook of node 1 hangs when it is fenced
            Path hook = Files.writeString(
                    fleet.folder().node(node).resolve("hook"),
                    "echo \"$* $PGBATON_ROLE\"\n[ $PGBATON_NODE_NAME$1 != n1on_stop ] || sleep 600\n");
            Files.writeString(
                    fleet.folder().agentConf(node),
                    "location = " + (node.number() < 3 ? "east" : "west") + "\nrole_change_command = 'sh " + hook
                            + "'\n",
                    StandardOpenOption.APPEND);
            fleet.host(node).reload();
            eventually(() -> assertThat(hookCalls(node.number())).hasSize(1));
        }
    }

    @BeforeEach
    void restoreCluster() throws Exception {
        sandbox.restore();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            wrok_mem=8MB                       | unrecognized configuration parameter "wrok_mem"
            work_mem=lots                      | invalid value for parameter "work_mem"
            work_mem=1kB                       | outside the valid range
            archive_command=true               | allowed_parameters
            shared_preload_libraries=plpgsql   | allowed_parameters
            ssl_key_file=absent.key            | cannot be read
            max_wal_senders=0                  | must be at least 5
            superuser_reserved_connections=500 | max_connections
            """)
    void badValueChangesNothing(String setting, String message) throws Exception {
        long before = sandbox.view().policy().managedState().parameters().revision();
        Sandbox.Result result = pgbaton("cluster config set orders jit=off " + setting);

        assertThat(result.errors()).contains(message);
        assertThat(result.status()).isOne();
        assertThat(sandbox.view().policy().managedState().parameters().revision())
                .isEqualTo(before);
    }

    /// Each step builds on the parameters, hook calls and topology that the earlier steps leave.
    @Test
    void operationsChangeParametersAndMoveThePrimary(@TempDir Path directory) throws Exception {
        parametersReachNodeThatWasDownAndRollBackToLocalValues();
        valueThatPreventsStartStopsRestartAtFirstStandby();
        operatorEvacuatesButCannotRestart(directory);
        standbySiteSwitchesWithoutLossAndTakesOverAfterDisaster();
        runningServersRejectValuesThatOnlyTheyCanJudge();
        stoppingPrimaryRunsHookForFence();
    }

    private static void parametersReachNodeThatWasDownAndRollBackToLocalValues() throws Exception {
        fleet.servers().execute(node(2), "postgres", List.of("ALTER SYSTEM SET work_mem = '5MB'"));
        fleet.host(node(4)).kill(FaultTarget.HOST);
        assertThat(sandbox.succeeds(
                        "cluster config set orders work_mem=8MB shared_buffers=40MB max_files_per_process=900"))
                .contains("work_mem: (not managed) -> '8MB'");
        startWithCurrentView(node(4));
        eventually(() -> assertThat(onAll("SHOW shared_buffers")).containsExactly("32MB", "32MB", "32MB", "40MB"));
        assertThat(onAll("SHOW work_mem")).containsOnly("8MB");
        assertThat(pgbaton("cluster show orders").output())
                .contains("orders/n1: pending restart: max_files_per_process, shared_buffers");
        eventually(() ->
                assertThat(sandbox.metrics(42, "*/*").body()).contains("pgbaton_fleet_nodes_pending_restart 3.0"));

        fleet.servers().execute(node(3), "postgres", List.of("ALTER SYSTEM SET work_mem = '6MB'"));
        eventually(() -> assertThat(pgbaton("cluster event orders").output())
                .containsOnlyOnce("Reverted a manual change of work_mem"));

        sandbox.succeeds("cluster config rollback orders");
        eventually(() -> assertThat(onAll("SHOW work_mem")).containsExactly("4MB", "5MB", "4MB", "4MB"));
        sandbox.succeeds("fleet restart --pending");
        assertThat(onAll("SHOW shared_buffers")).containsOnly("32MB");
        assertThat(sandbox.view().isPrimary(new NodeId(1))).isTrue();
        assertThat(sandbox.succeeds("cluster config history orders")).contains("revision 2 ", "by admin");
    }

    /// An agent that cannot read Kafka within 3 s starts its server from its stored view (rule R1). That happens on a
    /// busy machine, and the server then needs another start.
    private static void startWithCurrentView(NodePlan node) throws Exception {
        fleet.host(node).start();
        eventually(() -> assertThat(sandbox.query(node, "SHOW work_mem")).containsExactly("8MB"));
        String log = Files.readString(fleet.folder().agentLog(node));
        if (log.lastIndexOf("Starting PostgreSQL") < log.lastIndexOf("Caught up with the decision log")) {
            fleet.host(node).kill(FaultTarget.HOST);
            fleet.host(node).start();
        }
    }

    private static void valueThatPreventsStartStopsRestartAtFirstStandby() throws Exception {
        // the standbys restart in the order of their registration, and the sandbox clones them concurrently
        ClusterView view = sandbox.view();
        String first = view.members().stream()
                .filter(member -> !view.isPrimary(member.node()))
                .map(member -> member.profile().name())
                .findFirst()
                .orElseThrow();
        for (NodePlan node : cluster.nodes()) {
            ExternalCommand.run(
                    Duration.ofMinutes(1),
                    fleet.data(node)
                            .user()
                            .command(List.of(
                                    "openssl",
                                    "genrsa",
                                    "-aes128",
                                    "-passout",
                                    "pass:secret",
                                    "-out",
                                    fleet.folder().dataDirectory(node) + "/locked.key")));
        }
        sandbox.succeeds("cluster config set orders ssl_key_file=locked.key");
        assertThat(pgbaton("cluster restart orders --dry-run").output())
                .contains("would not start correctly: could not load private key file");
        // an inspection does not run this command, so only the start can fail
        sandbox.succeeds("cluster config set orders ssl_passphrase_command=false");
        Sandbox.Result restart = pgbaton("cluster restart orders --json");
        String id = restart.json().at("/operation/id").asText();

        assertThat(restart.errors()).contains(first + ": PostgreSQL did not start with the new ssl_key_file");
        assertThat(restart.status()).isEqualTo(30);
        assertThat(onAll("SELECT 1")).hasSize(4);
        assertThat(pgbaton("cluster config rollback orders").errors()).contains("reserved by operation " + id);

        try (Playwright playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")))) {
            Page page = playwright.chromium().launch(EndToEndTest.chromium()).newPage();
            page.navigate(sandbox.loginUrl("/operations"));
            Locator row = page.getByTestId("operation-" + id);
            assertThat(row.textContent()).contains("failed", "0 of 1 clusters", "ssl_key_file");
            page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "operations-page.png")));
            row.locator("button:text('Cancel')").click();
            row.getByText("cancelled").waitFor();
        }
        sandbox.succeeds("cluster config unset orders ssl_key_file ssl_passphrase_command");
    }

    private static void operatorEvacuatesButCannotRestart(Path directory) throws Exception {
        String asOperator = " --credentials " + fleet.folder().caDirectory() + " --token-file "
                + Files.writeString(
                        Files.createTempFile(directory, "token", ""),
                        sandbox.succeeds("token create oncall --role operator --clusters orders"));
        assertThat(pgbaton("cluster restart orders" + asOperator).errors()).contains("requires the admin role");

        assertNoLoss("fleet evacuate --location east" + asOperator);
        assertThat(sandbox.view().primary().orElseThrow().value()).isIn(3, 4);
        assertThat(pgbaton("standby switchover --cluster orders --to n2 --dry-run")
                        .status())
                .isNotZero();
        eventually(() -> assertThat(hookCalls(1))
                .containsExactly(
                        "on_start primary orders primary",
                        "on_stop primary orders fenced",
                        "on_role_change replica orders standby"));
        eventually(() -> assertThat(sandbox.succeeds("cluster event orders --event role_hook_failed"))
                .contains("timed out after 20 s"));
        assertThat(sandbox.succeeds("audit show"))
                .contains("evacuate location east")
                .doesNotContain("locked.key");
        sandbox.succeeds("fleet restore --location east");
    }

    private static void standbySiteSwitchesWithoutLossAndTakesOverAfterDisaster() throws Exception {
        sandbox.succeeds("site set orders --standby east");
        eventually(() ->
                assertThat(onAll("SELECT count(*) FROM pg_stat_replication")).startsWith("1", "0"));
        assertNoLoss("site switchover orders --to east");
        eventually(() ->
                assertThat(onAll("SELECT count(*) FROM pg_stat_replication")).containsExactly("2", "0", "1", "0"));

        fleet.host(node(3)).kill(FaultTarget.HOST);
        eventually(() -> assertThat(
                        sandbox.view().member(new NodeId(4)).orElseThrow().upstream())
                .isEqualTo(new NodeId(1)));
        fleet.host(node(3)).start();
        eventually(() -> assertThat(
                        onAll("SELECT count(*) FROM pg_stat_replication").subList(2, 4))
                .containsExactlyInAnyOrder("0", "1"));

        Stream.of(2, 1).forEach(number -> fleet.host(node(number)).kill(FaultTarget.HOST));
        eventually(() -> sandbox.succeeds("cluster accept-loss --cluster orders --unreachable-stopped"));
        Stream.of(1, 2).forEach(number -> fleet.host(node(number)).start());
        eventually(() -> assertThat(onAll("SELECT count(*) FROM pg_stat_wal_receiver"))
                .startsWith("1", "1")
                .containsOnlyOnce("0"));
    }

    private static void runningServersRejectValuesThatOnlyTheyCanJudge() throws Exception {
        sandbox.succeeds("site unset orders");
        sandbox.succeeds("cluster config set orders wal_level=logical session_preload_libraries=auto_explain");
        sandbox.succeeds("cluster restart orders --pending");
        fleet.servers()
                .execute(
                        fleet.servers().requirePrimary(cluster),
                        "postgres",
                        List.of("SELECT pg_create_logical_replication_slot('feed', 'pgoutput')"));

        assertThat(pgbaton("cluster config set orders wal_level=replica").errors())
                .contains("must stay logical");
        assertThat(pgbaton("cluster config set orders auto_explain.log_min_duration=banana")
                        .errors())
                .contains("invalid value");
        assertThat(pgbaton("cluster config set orders auto_explain.log_fromat=json")
                        .errors())
                .contains("unrecognized");
        sandbox.succeeds("cluster config set orders auto_explain.log_min_duration=3s auto_explain.log_format=JSON");
        sandbox.query(fleet.servers().requirePrimary(cluster), "SELECT pg_drop_replication_slot('feed')");
    }

    private static void stoppingPrimaryRunsHookForFence() {
        NodePlan primary = fleet.servers().requirePrimary(cluster);
        fleet.host(primary).guard().orElseThrow().send(Signal.TERM);

        eventually(() -> assertThat(hookCalls(primary.number())).endsWith("on_stop primary orders fenced"));
        eventually(() -> assertThat(fleet.host(primary).isGuardRunning()).isFalse());
    }

    private static void assertNoLoss(String command) throws Exception {
        WriteClient client = WriteClient.start(cluster, fleet.servers(), 50);
        try (client) {
            sandbox.succeeds(command);
            eventually(() -> assertThat(
                            client.log().stream().map(AcknowledgedRow::node).distinct())
                    .hasSize(2));
        }
        assertThat(SurvivingRows.on(fleet.servers().requirePrimary(cluster), fleet.servers())
                        .lost(client.log()))
                .isEmpty();
    }

    private static List<String> hookCalls(int node) throws IOException {
        return Files.readAllLines(sandbox.agentState(node).resolve("role-change.log")).stream()
                .filter(line -> line.startsWith("on_"))
                .toList();
    }

    private static List<String> onAll(String sql) {
        return cluster.nodes().stream()
                .map(node -> sandbox.query(node, sql).getFirst())
                .toList();
    }

    private static NodePlan node(int number) {
        return cluster.nodes().get(number - 1);
    }

    private static Sandbox.Result pgbaton(String command) throws IOException, InterruptedException {
        return sandbox.pgbaton(command.split(" ", -1));
    }
}
