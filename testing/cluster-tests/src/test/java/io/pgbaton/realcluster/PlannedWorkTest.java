package io.pgbaton.realcluster;

import static io.pgbaton.realcluster.Sandbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import io.pgbaton.contracts.operation.DrillResult;
import io.pgbaton.fleet.client.SurvivingRows;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.process.Signal;
import io.pgbaton.fleet.run.FaultTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Operations do what their plans say.
@Tag("readiness")
class PlannedWorkTest {

    @RegisterExtension
    static final Sandbox sandbox = Sandbox.with("--clusters=1", "--standbys=2");

    private static final ShopCluster shop = new ShopCluster(sandbox);

    @BeforeAll
    static void createShop() throws Exception {
        shop.create();
    }

    @BeforeEach
    void restoreCluster() throws Exception {
        sandbox.restore();
    }

    @Test
    void logicalSlotSurvivesRestartAndIsInEveryPlan() throws Exception {
        sandbox.succeeds("cluster config set orders wal_level=logical");
        sandbox.succeeds("node service --cluster orders --node-id 1 --action=restart");
        sandbox.awaitArmed();
        shop.sql(1, "SELECT pg_create_logical_replication_slot('feed', 'pgoutput')");

        assertThat(sandbox.succeeds("cluster restart orders --dry-run")).contains("in place, because", "feed");
        sandbox.succeeds("cluster restart orders");
        assertThat(shop.primary()).isOne();
        shop.sql(1, "SELECT pg_create_logical_replication_slot('fresh', 'pgoutput')");
        assertThat(sandbox.succeeds("standby switchover --cluster orders --dry-run"))
                .contains("feed, fresh");
        assertThat(shop.fails("fleet drill --dry-run")).contains("feed");
        for (String command :
                List.of("unset orders wal_level --dry-run", "unset orders wal_level", "rollback orders")) {
            assertThat(shop.fails("cluster config " + command)).contains("must stay logical");
        }
        shop.sql(1, "SELECT pg_drop_replication_slot('feed')", "SELECT pg_drop_replication_slot('fresh')");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        session_replication_role=REPLICA  | foreign keys
        autovacuum=0                      | vacuuming
        max_slot_wal_keep_size=100        | invalidate
        wal_keep_size=0GB                 | removes WAL
        archive_mode=on                   | needs an archive_command
        """)
    void dryRunRefusesHarmfulValue(String setting, String message) throws Exception {
        assertThat(shop.fails("cluster config set orders --dry-run " + setting)).contains(message);
    }

    @Test
    void safeDirectionNeedsNoPermission() throws Exception {
        assertThat(
                        sandbox.succeeds(
                                "cluster config set orders --dry-run wal_keep_size=1GB hot_standby_feedback=on max_slot_wal_keep_size=-1"))
                .doesNotContain("warning");
        int connections = Integer.parseInt(shop.onAll("SHOW max_connections").getFirst());
        assertThat(shop.fails(
                        "cluster config set orders --dry-run superuser_reserved_connections=" + (connections - 1)))
                .contains("max_connections must be at least");
    }

    @Test
    void rollingRestartRepairsStandbysBelowRaisedLimit() throws Exception {
        sandbox.succeeds("cluster config set orders max_connections=150");
        assertThat(shop.fails("node service --cluster orders --node-id 1 --action=restart"))
                .contains("would stop replaying WAL", "cluster restart --pending");
        sandbox.succeeds("cluster policy set orders on_crash=restart");
        shop.host(1).kill(FaultTarget.POSTMASTER);
        eventually(() -> shop.inShop("CREATE TABLE copy AS SELECT * FROM item, generate_series(1, 3) AS n"));
        eventually(() -> sandbox.succeeds("cluster restart orders --pending --dry-run"));

        sandbox.succeeds("cluster restart orders --pending");

        assertThat(shop.onAll("SHOW max_connections")).containsOnly("150");
        sandbox.succeeds("cluster policy reset orders");
    }

    @Test
    void delayedStandbyRestartsWithoutStreaming() throws Exception {
        try (var _ = shop.append(3, "../agent.conf", "priority = 0\nrecovery_min_apply_delay = '1h'")) {
            eventually(() ->
                    assertThat(shop.onAll("SHOW recovery_min_apply_delay")).contains("1h"));
            shop.inShop("UPDATE item SET name = 'late' WHERE i = 1");
            sandbox.succeeds("node service --cluster orders --node-id 3 --action=restart");
            List<String> before = shop.onAll("SELECT pg_postmaster_start_time()");

            sandbox.succeeds("cluster restart orders");

            assertThat(shop.onAll("SELECT pg_postmaster_start_time()")).doesNotContainAnyElementsOf(before);
        }
    }

    @Test
    void parametersSurviveRemovalAndRegistration() throws Exception {
        sandbox.succeeds("cluster config set orders work_mem=64MB");
        sandbox.succeeds("service pause orders --reason removal");
        for (int node : List.of(1, 2, 3)) {
            shop.host(node).guard().orElseThrow().send(Signal.TERM);
            eventually(() -> assertThat(shop.host(node).isGuardRunning()).isFalse());
        }
        eventually(() -> sandbox.succeeds("cluster remove orders --unreachable-stopped"));
        shop.host(1).start();
        eventually(() -> assertThat(sandbox.succeeds("primary register --cluster orders --node-id 1 --dry-run"))
                .contains("work_mem"));
        sandbox.succeeds("primary register --cluster orders --node-id 1");
        sandbox.restore();

        sandbox.succeeds("cluster config set orders log_lock_waits=on");

        assertThat(shop.onAll("SHOW work_mem")).containsOnly("64MB");
    }

    @Test
    void drillSwitchesBackWhetherItsCheckPassesOrFails() throws Exception {
        Path marker = shop.file(2, "../application-works");
        try (var _ = shop.append(2, "../agent.conf", "drill_check_command = 'echo $PGPORT; test -e " + marker + "'")) {
            DrillResult before = sandbox.view().policy().managedState().drill();
            Sandbox.Result failed = sandbox.pgbaton("fleet", "drill", "--json");
            assertThat(failed.errors()).contains("n2: drill_check_command exited with status 1");
            assertThat(shop.primary()).isOne();
            assertThat(sandbox.view().policy().managedState().drill()).isEqualTo(before);
            sandbox.succeeds(
                    "operation cancel " + failed.json().at("/operation/id").asText());

            Files.createFile(marker);
            WriteClient client = WriteClient.start(shop.plan(), sandbox.fleet().servers(), 50);
            try (client) {
                assertThat(sandbox.succeeds("fleet drill")).contains("switched over to n2 and back; writes paused for");
            }
            assertThat(SurvivingRows.on(shop.node(1), sandbox.fleet().servers()).lost(client.log()))
                    .isEmpty();
            assertThat(sandbox.agentState(2).resolve("drill-check.log"))
                    .hasContent(Integer.toString(sandbox.serverPort(2)));
            eventually(
                    () -> assertThat(sandbox.succeeds("fleet show")).containsPattern("ready +\\| [-\\d]{10}, \\d+ ms"));
        }
    }

    @Test
    void browserPreviewsAndStartsOperations() throws Exception {
        sandbox.locate(2, "west");
        try (Playwright playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")))) {
            Page page = playwright.chromium().launch(EndToEndTest.chromium()).newPage();
            page.setDefaultTimeout(120_000);
            page.navigate(sandbox.loginUrl("/operations"));
            page.waitForURL(sandbox.monitorUrl("/operations"));
            run(page, "drill", "switch back to n1");
            run(page, "evacuate", "evacuate location west");
            run(page, "restart", "switch over from n1 to n3");
            assertThat(shop.primary()).isEqualTo(3);
            sandbox.succeeds("fleet restore");

            page.navigate(sandbox.monitorUrl("/clusters/orders"));
            page.getByText("could be lost").waitFor();
            page.navigate(sandbox.monitorUrl("/"));
            try (var _ = shop.append(3, "pg_hba.conf", "host shop \"<b>\" 10.0.0.9/32 md5")) {
                shop.fails("fleet drill --dry-run");
                page.getByText("1 of 1 clusters would not survive").click();
                page.getByTestId("readiness-orders").getByText("<b>").waitFor();
                assertThat(page.getByTestId("readiness-orders").textContent()).contains("pg_hba.conf", "Last drill");
                page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "fleet-readiness.png")));
            }
        }
    }

    private static void run(Page page, String kind, String step) {
        page.click("#start-" + kind);
        page.fill("[name=clusters]", "orders");
        if (kind.equals("evacuate")) {
            page.fill("[name=place]", "west");
        }
        page.getByTestId("outcome").getByText(step).waitFor();
        page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", kind + "-dialog.png")));
        page.getByTestId("go").click();
        String id = Objects.requireNonNull(page.getByText("has started").textContent())
                .split(" ", -1)[1];
        page.click("button:text('Close')");
        page.getByTestId("operation-" + id).getByText("done").waitFor();
    }
}
