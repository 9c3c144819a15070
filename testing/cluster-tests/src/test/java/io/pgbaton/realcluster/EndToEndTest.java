package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Uses one fleet through the demo, the CLI, the history database and a web UI that stays open throughout. Only
/// `./bench` checks durations.
@Tag("features")
class EndToEndTest {

    private static final double TIMEOUT_MILLIS = 60_000;

    @RegisterExtension
    static final Sandbox sandbox =
            Sandbox.with().preferring(List.of(PostgresBinaries.MAX_MAJOR_VERSION, PostgresBinaries.MIN_MAJOR_VERSION));

    private static Playwright playwright;
    private static Browser browser;
    private static Page page;

    @BeforeAll
    static void openWebUi() throws IOException {
        playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
        browser = playwright.chromium().launch(chromium());
        page = browser.newPage(new Browser.NewPageOptions().setViewportSize(1440, 900));
        page.navigate(sandbox.loginUrl("/clusters/orders"));
        eventually(page.locator("[data-testid=live]")).hasAttribute("data-state", "live");
        eventually(page.locator("[data-testid=node-orders-1]")).hasAttribute("data-role", "primary");
    }

    @AfterAll
    static void closeBrowser() {
        if (playwright != null) {
            playwright.close();
        }
    }

    @BeforeEach
    void restoreCluster() throws IOException, InterruptedException {
        sandbox.restore();
        eventually(page.locator("[data-testid=node-orders-1]")).hasAttribute("data-role", "primary");
    }

    @Test
    void demoPassesAndItsFailoversAreReported() throws IOException, InterruptedException, SQLException {
        JsonNode demo = sandbox.run("demo", "--json").json();

        List<String> failed = StreamSupport.stream(demo.get("checks").spliterator(), false)
                .filter(check -> !check.get("holds").asBoolean())
                // ./bench checks the time limits on an idle machine
                .filter(check -> !check.get("bound").asText().endsWith(" ms"))
                .map(JsonNode::toString)
                .toList();
        assertThat(failed).as("failed checks in %s", demo).isEmpty();
        assertThat(demo.get("rows").get("acknowledged").asLong()).isPositive();
        assertThat(demo.get("acts")).hasSize(3);
        webUiUpdatesWithoutReload();
        repmgrQueriesWorkOnHistoryDatabase();
        assertThat(sandbox.run("inbox").output())
                .contains("mail", "FAILOVER", "failover_promote.v1", "signature valid");
    }

    private static void webUiUpdatesWithoutReload() throws IOException, InterruptedException {
        String primary = sandbox.get(sandbox.monitorUrl("/api/v1/clusters/orders"))
                .get("primary")
                .asText();
        // the monitor proxies this request to the failover service
        assertThat(sandbox.get(sandbox.monitorUrl("/api/v1/clusters/orders/view"))
                        .at("/reign/primary")
                        .asText())
                .isEqualTo(primary);

        eventually(page.locator("[data-testid=node-orders-" + primary + "]")).hasAttribute("data-role", "primary");
        eventually(page.locator("[data-testid^=node-orders-][data-role=primary]"))
                .hasCount(1);
        eventually(page.locator("[data-testid^=node-orders-][data-role=standby]"))
                .hasCount(2);
        eventually(page.locator("[data-testid=event][data-kind=failover_promote]")
                        .first())
                .isVisible();
        page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "cluster-page.png")));
    }

    @Test
    void fleetPageFitsPhoneScreen() throws IOException {
        try (Page phone = browser.newPage(new Browser.NewPageOptions().setViewportSize(390, 844))) {
            phone.navigate(sandbox.loginUrl("/"));
            eventually(phone.locator("[data-testid=cluster-orders]")).isVisible();
            eventually(phone.locator("[data-testid=cluster-billing]")).isVisible();
            Object width = Objects.requireNonNull(phone.evaluate("document.documentElement.scrollWidth"));
            assertThat(((Number) width).intValue()).isLessThanOrEqualTo(390);
            phone.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "fleet-page-phone.png")));
        }
    }

    private static void repmgrQueriesWorkOnHistoryDatabase() throws SQLException {
        System.setProperty("org.postgresql.pgpassfile", sandbox.passfile().toString());
        try (var connection = DriverManager.getConnection(sandbox.historyUrl());
                var statement = connection.createStatement()) {
            try (var rows = statement.executeQuery("SELECT count(*) FROM repmgr.events"
                    + " WHERE cluster = 'orders' AND event = 'failover_promote' AND successful")) {
                assertThat(rows.next()).isTrue();
                assertThat(rows.getInt(1)).isEqualTo(2);
            }
            try (var rows =
                    statement.executeQuery("SELECT node_name, type, active, upstream_node_name FROM repmgr.show_nodes"
                            + " WHERE cluster = 'orders' AND type = 'primary'")) {
                assertThat(rows.next()).as("the primary in repmgr.show_nodes").isTrue();
                assertThat(rows.getString("upstream_node_name")).isNull();
                assertThat(rows.next()).as("a second primary").isFalse();
            }
            try (var rows = statement.executeQuery(
                    "SELECT standby_name, replication_lag FROM repmgr.replication_status WHERE cluster = 'orders'")) {
                assertThat(rows.next()).isTrue();
            }
        }
    }

    @Test
    void rollingRestartAppliesClusterWideParameter() throws IOException, InterruptedException {
        sandbox.succeeds("cluster config set orders shared_buffers=40MB");
        sandbox.succeeds("fleet restart --pending");

        assertThat(sandbox.fleet().plan().clusters().getFirst().nodes())
                .allSatisfy(node ->
                        assertThat(sandbox.query(node, "SHOW shared_buffers")).containsExactly("40MB"));
    }

    @Test
    void primaryMovesToStandbySiteAndIsEvacuatedFromIt() throws IOException, InterruptedException {
        NodeId remote = new NodeId(3);
        String original = Files.readString(sandbox.agentConf(3));
        sandbox.locate(3, "west");
        sandbox.succeeds("site set orders --standby west");
        Sandbox.eventually(
                () -> assertThat(sandbox.view().member(remote).orElseThrow().electable())
                        .isFalse());

        sandbox.succeeds("site switchover orders --to west");
        assertThat(sandbox.view().isPrimary(remote)).isTrue();

        sandbox.succeeds("site unset orders");
        sandbox.awaitArmed();
        sandbox.succeeds("fleet evacuate --location west");
        assertThat(sandbox.view().primary().orElseThrow()).isNotEqualTo(remote);

        sandbox.succeeds("fleet restore --location west");
        Files.writeString(sandbox.agentConf(3), original);
        sandbox.locate(3, "default");
    }

    @Test
    void switchoverMovesPrimary() throws IOException, InterruptedException {

        Sandbox.Result switchover = sandbox.run("switchover", "orders", "--to", "n2");

        assertThat(switchover.status())
                .as(switchover.errors() + switchover.output())
                .isZero();
        eventually(page.locator("[data-testid=node-orders-2]")).hasAttribute("data-role", "primary");
    }

    @Test
    void webUiPreviewsSwitchoverWithoutRunningIt() {

        page.locator("[data-action=switchover]").click();

        eventually(page.locator("[data-testid=outcome]")).hasAttribute("data-state", "good");
        eventually(page.locator("[data-testid=outcome]")).containsText("promote");
        page.keyboard().press("Escape");
        eventually(page.locator("[data-testid=node-orders-1]")).hasAttribute("data-role", "primary");
    }

    /// Rules V2, L7: the guard restarts the agent within the lease, and only the event history shows the restart.
    @Test
    void killedAgentRestartsWithinLeaseWithoutFailover() throws IOException, InterruptedException {
        long before = billingPrimaryAgentStarts();

        sandbox.run("kill", "billing/n1", "--what", "agent");

        await().atMost(Duration.ofSeconds(60)).until(() -> billingPrimaryAgentStarts() > before);
        assertThat(eventsOf("billing", "node_fenced")).isEmpty();
        assertThat(eventsOf("billing", "failover_promote")).isEmpty();
        assertThat(primaryOf("billing")).isEqualTo(1);
    }

    @Test
    void whatIfPredictsWithoutChanges() throws IOException, InterruptedException {
        Sandbox.Result result = sandbox.pgbaton("cluster", "what-if", "--cluster", "billing", "--json");

        assertThat(result.status()).as(result.errors() + result.output()).isZero();
        JsonNode outcome = result.json().get("outcome");
        assertThat(outcome.get("failsOver").asBoolean()).isTrue();
        assertThat(outcome.get("primary").asInt()).isEqualTo(2);
        assertThat(primaryOf("billing")).isEqualTo(1);
    }

    /// Only the benchmark checks how long the clients wait.
    @Test
    void switchoversCauseNoErrorsBehindPgBouncer() throws IOException, InterruptedException {
        Sandbox.Result measured = sandbox.bench("switchover", "--rounds", "3", "--json");

        assertThat(measured.status()).as(measured.errors()).isZero();
        assertThat(measured.json()).hasSize(2);
        JsonNode pooled = measured.json().get(1);
        assertThat(pooled.get("client").asText()).isEqualTo("through PgBouncer");
        assertThat(pooled.get("switchovers").asInt()).isEqualTo(3);
        assertThat(pooled.get("errors")).isEmpty();
        measured.json().forEach(row -> assertThat(row.get("lost").asLong()).isZero());
    }

    private static long billingPrimaryAgentStarts() throws IOException, InterruptedException {
        return StreamSupport.stream(eventsOf("billing", "agent_start").spliterator(), false)
                .filter(event -> event.get("subject").get("node").asInt() == 1)
                .count();
    }

    private static int primaryOf(String cluster) throws IOException, InterruptedException {
        return sandbox.get(sandbox.monitorUrl("/api/v1/clusters/" + cluster))
                .get("primary")
                .asInt();
    }

    private static JsonNode eventsOf(String cluster, String kind) throws IOException, InterruptedException {
        return sandbox.get(sandbox.monitorUrl("/api/v1/events?cluster=" + cluster + "&event=" + kind));
    }

    static BrowserType.LaunchOptions chromium() {
        String path = Optional.ofNullable(System.getenv("CHROMIUM")).orElse("/usr/bin/chromium");
        return new BrowserType.LaunchOptions()
                .setExecutablePath(Path.of(path))
                .setArgs(List.of(
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-quic",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync"));
    }

    private static LocatorAssertions eventually(Locator locator) {
        return PlaywrightAssertions.assertThat(locator);
    }
}
