package io.pgbaton.realcluster;

import static io.pgbaton.realcluster.Sandbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import io.pgbaton.fleet.access.CliProcess;
import io.pgbaton.fleet.client.SurvivingRows;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.plan.ServiceKind;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.ProcessId;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.FaultTarget;
import io.pgbaton.fleet.run.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Follows docs/operations/minor-updates.md with five clusters of two servers, which share one installation.
@Tag("operations")
class MinorUpdateTest {

    private static final String OLD = "17.8";
    private static final String NEW = "17.9";
    private static final String LATE_CLUSTERS = "billing,users";
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private final Path installation = TestDirectories.temporary("postgres");
    private final Sandbox sandbox = Sandbox.with("--clusters=5", "--standbys=1")
            .withEnvironment(Map.of("PG_BINDIR", installation.resolve("bin").toString()));
    private final Map<ClusterPlan, WriteClient> clients = new HashMap<>();
    private Fleet fleet;

    @BeforeEach
    void start() throws Exception {
        PostgresBinaries.assumeMinor(NEW);
        install(OLD);
        sandbox.start();
        fleet = sandbox.fleet();
        Files.writeString(fleet.folder().subscriptions(), """
                  - name: teams
                    match: {events: ["operation_planned", "operation_applied"]}
                    to: {email: team@sandbox.example}
                """, StandardOpenOption.APPEND);
    }

    @AfterEach
    void stop() throws Exception {
        clients.values().forEach(WriteClient::close);
        sandbox.close();
        TestDirectories.delete(installation);
    }

    /// Replaces each file, as a package manager does.
    private void install(String version) {
        Path home = PostgresBinaries.assumeMinor(version).directory().getParent();
        ExternalCommand.run(TIMEOUT, List.of("cp", "-a", "--remove-destination", home + "/.", installation.toString()));
    }

    /// Each step builds on the windows and versions that the earlier steps leave.
    @Test
    void oneCommandUpdatesTheFleet() throws Exception {
        invalidWindowChangesNothing();
        install(NEW);
        outdatedServersAreListed();
        serversRestartOnceInTheirWindows();
        secondRunDoesNothing();
        damagedFirstStageStopsTheRest();
    }

    private void invalidWindowChangesNothing() throws Exception {
        for (String window : List.of("sun 02:00-25:00 UTC", "sun 02:00-04:00 Mars/Base")) {
            Sandbox.Result result = setWindow("*", window);
            assertThat(result.status()).isOne();
            assertThat(result.errors()).hasLineCount(1).contains("maintenance_window", "is not a time");
        }
        assertThat(sandbox.pgbaton("operation", "list", "--json").json()).isEmpty();
        assertThat(sandbox.pgbaton("doctor", "--production").output())
                .contains("WARNING policies: no policy sets lease for billing");
    }

    private Sandbox.Result setWindow(String clusters, String window) throws Exception {
        return sandbox.pgbaton(
                "cluster", "policy", "set", "--name", clusters, "--parallel", "5", "maintenance_window=" + window);
    }

    private void setWindow(String clusters, Instant from, ZoneId zone) throws Exception {
        ZonedDateTime start = from.truncatedTo(ChronoUnit.MINUTES).atZone(zone);
        String window = start.getDayOfWeek() + " " + start.toLocalTime() + "-"
                + start.toLocalTime().plusHours(1) + " " + zone;
        assertThat(setWindow(clusters, window).status()).isZero();
    }

    private void outdatedServersAreListed() throws Exception {
        eventually(() -> assertThat(sandbox.metrics(42, "*/*").body())
                .contains("pgbaton_fleet_nodes_outdated 10.0")
                .containsPattern("pgbaton_node_postgres_version.cluster=\"orders\".* 170008"));
        eventually(() -> assertThat(sandbox.succeeds("fleet show")).containsPattern("orders .*" + OLD + " +. n1, n2"));
        try (Playwright playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")))) {
            Page page = playwright.chromium().launch(EndToEndTest.chromium()).newPage();
            page.navigate(sandbox.loginUrl("/"));
            page.getByText("5 of 5 clusters have outdated servers").click();
            assertThat(page.getByTestId("version-orders").textContent()).contains(OLD, "Outdated: n1, n2");
            page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "versions-panel.png")));
            page.navigate(sandbox.monitorUrl("/clusters/orders"));
            assertThat(page.getByTestId("node-orders-1").textContent()).contains(OLD, "outdated: postgres");
            page.navigate(sandbox.monitorUrl("/operations"));
            page.locator("#start-restart").click();
            page.locator("[name=clusters]").fill("orders");
            page.locator("[name=first]").fill("1");
            page.locator("[name=outdated]").check();
            page.getByText("orders: restart standby n2").waitFor();
            page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "restart-dialog.png")));
        }
    }

    private void serversRestartOnceInTheirWindows() throws Exception {
        Instant opening = Instant.now().plus(Duration.ofMinutes(3)).truncatedTo(ChronoUnit.MINUTES);
        setWindow("*", Instant.now(), ZoneId.of("UTC"));
        setWindow(LATE_CLUSTERS, opening, ZoneId.of("Asia/Kolkata"));
        eventually(() -> assertThat(sandbox.succeeds("fleet restart --outdated --dry-run"))
                .containsPattern("billing: restart standby n2.*due .* Asia/Kolkata")
                .containsPattern("orders: restart standby n2.*due now"));
        Map<NodePlan, Long> before = starts();
        fleet.plan()
                .clusters()
                .forEach(cluster -> clients.put(cluster, WriteClient.start(cluster, fleet.servers(), 20)));

        CliProcess command =
                startAndAwaitFirstStage("fleet restart --outdated --first-stage 1 --stage-wait 30s --parallel 2");
        ServiceInstance service = ServiceInstance.first(ServiceKind.FAILOVER);
        ProcessId process = fleet.process(service.name()).orElseThrow();
        process.send(Signal.KILL);
        eventually(() -> assertThat(process.isAlive()).isFalse());
        fleet.start(service.name(), fleet.programs().service(service));
        CliProcess.Result result = command.awaitExit(TIMEOUT);

        assertThat(result.status()).as("%s", result).isZero();
        before.replaceAll((_, count) -> count + 1);
        assertThat(starts()).isEqualTo(before);
        for (NodePlan node : fleet.plan().nodes()) {
            assertThat(sandbox.query(node, "SHOW server_version")).containsExactly(NEW);
            if (LATE_CLUSTERS.contains(node.cluster())) {
                assertThat(sandbox.query(node, "SELECT pg_postmaster_start_time() > '" + opening + "'"))
                        .containsExactly("t");
            }
        }
        clients.forEach((cluster, client) -> {
            client.close();
            assertThat(client.log()).isNotEmpty();
            assertThat(SurvivingRows.on(fleet.servers().requirePrimary(cluster), fleet.servers())
                            .lost(client.log()))
                    .isEmpty();
        });
        clients.clear();
        // A message is either about one cluster or grouped.
        eventually(() -> assertThat(sandbox.run("inbox", "--full").output())
                .containsPattern("billing .due " + opening + "|billing. operation planned: .*Asia/Kolkata")
                .containsPattern("restart where outdated.* completed|operation was completed on a cluster.*billing"));
    }

    private void secondRunDoesNothing() throws Exception {
        setWindow("*", Instant.now().plus(Duration.ofDays(2)), ZoneId.of("UTC"));
        Map<NodePlan, Long> before = starts();

        assertThat(sandbox.succeeds("fleet restart --outdated --first-stage 1").lines())
                .filteredOn(line -> line.endsWith("nothing to do"))
                .hasSize(5);
        assertThat(starts()).isEqualTo(before);
        eventually(() -> assertThat(sandbox.succeeds("fleet show")).containsPattern("orders .*" + NEW + " +. none"));
    }

    private void damagedFirstStageStopsTheRest() throws Exception {
        Map<NodePlan, Long> before = starts();
        CliProcess command =
                startAndAwaitFirstStage("fleet restart --ignore-window --first-stage 1 --stage-wait 1h --parallel 5");
        ClusterPlan first = fleet.plan().cluster("billing");
        fleet.host(
                        first.firstPrimary().equals(fleet.servers().requirePrimary(first))
                                ? first.nodes().getLast()
                                : first.firstPrimary())
                .kill(FaultTarget.HOST);
        CliProcess.Result result = command.awaitExit(TIMEOUT);

        assertThat(result.lastLine()).contains("billing: new finding");
        assertThat(result.status()).isEqualTo(30);
        first.nodes().forEach(before::remove);
        assertThat(starts()).containsAllEntriesOf(before);
    }

    private CliProcess startAndAwaitFirstStage(String command) {
        CliProcess process = CliProcess.start(fleet.folder(), command.split(" ", -1));
        eventually(() -> assertThat(sandbox.succeeds("operation list --json")).contains("OBSERVING"));
        return process;
    }

    private Map<NodePlan, Long> starts() throws IOException {
        Map<NodePlan, Long> starts = new HashMap<>();
        for (NodePlan node : fleet.plan().nodes()) {
            starts.put(
                    node,
                    Files.readAllLines(fleet.folder().postgresLog(node)).stream()
                            .filter(line -> line.contains("starting PostgreSQL"))
                            .count());
        }
        return starts;
    }
}
