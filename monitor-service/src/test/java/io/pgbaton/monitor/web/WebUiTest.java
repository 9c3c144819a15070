package io.pgbaton.monitor.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.monitor.fixture.DemoFleet;
import io.pgbaton.monitor.fixture.HeadlessBrowser;
import io.pgbaton.monitor.fixture.TestPublisher;
import io.pgbaton.monitor.fixture.Views;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the web UI with 2,000 clusters. Responses of the other services are stubbed in the browser.
@QuarkusTest
@QuarkusTestResource(value = LargeFleet.class, restrictToAnnotatedClass = true)
@Tag("monitor")
class WebUiTest {

    private static final int CLUSTERS = 2_000;

    @SuppressWarnings("NullAway.Init")
    private static TestPublisher publisher;

    @SuppressWarnings("NullAway.Init")
    private static DemoFleet fleet;

    @SuppressWarnings("NullAway.Init")
    private static Thread fleetThread;

    @SuppressWarnings("NullAway.Init")
    private static HeadlessBrowser browser;

    @TestHTTPResource("/")
    @SuppressWarnings("NullAway.Init")
    URI baseUri;

    @SuppressWarnings("NullAway.Init")
    private Page page;

    @BeforeAll
    static void startFleet() {
        publisher = new TestPublisher(LargeFleet.bootstrapServers());
        fleet = new DemoFleet(publisher, CLUSTERS, Duration.ofSeconds(1));
        fleetThread = Thread.ofVirtual().start(fleet);
        browser = new HeadlessBrowser();
    }

    @AfterAll
    static void stopFleet() throws InterruptedException {
        fleet.close();
        fleetThread.join();
        publisher.close();
        browser.close();
    }

    @BeforeEach
    void openPage() {
        page = browser.open(new Browser.NewPageOptions().setViewportSize(1280, 720));
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    private void navigate(String path) {
        page.navigate(baseUri.resolve(path).toString());
    }

    private static LocatorAssertions eventually(Locator locator) {
        return PlaywrightAssertions.assertThat(locator);
    }

    private void hasText(String selector, String text) {
        eventually(page.locator(selector).first()).hasText(text);
    }

    private void isVisible(String selector) {
        page.locator(selector).first().waitFor();
    }

    private void awaitAllClusters() {
        hasText(".count[data-health=''] b", Integer.toString(CLUSTERS));
    }

    @Test
    void mapRendersOnlyClustersNearViewport() {
        navigate("/");
        awaitAllClusters();
        // The map is drawn incrementally over several frames.
        page.waitForCondition(() -> page.locator("#map a").count() >= 500);
        assertThat(page.locator("#map a").count()).isLessThan(1_600);

        page.locator("#filter").fill("orders-12");
        eventually(page.locator("#map a")).hasCount(6);
        assertThat(page.url()).endsWith("?q=orders-12");
        assertThat(page.request()
                        .get(baseUri.resolve("/assets/map.js").toString())
                        .headers())
                .as("browsers must revalidate cached scripts")
                .containsEntry("cache-control", "no-cache");
        page.reload();
        eventually(page.locator("#map a")).hasCount(6);

        page.locator("[data-testid=cluster-orders-12]").focus();
        page.keyboard().press("ArrowRight");
        page.keyboard().press("Enter");
        page.waitForURL("**/clusters/orders-120");
    }

    /// The view has a fourth node, which never reports.
    private static void haltCluster() {
        Phase halted = new Phase.Halted(Reason.LAG_ABOVE_LIMIT, "start n1 again, or accept the data loss.");
        publisher.publish(Views.labelled(Views.of("geo-3", 1, 4, halted), Map.of()));
        publisher.flush();
    }

    @Test
    void updatesLive() {
        navigate("/?q=geo-3");
        isVisible("[data-testid=cluster-geo-3]");
        haltCluster();

        isVisible("[data-testid=cluster-geo-3][data-health=halted]");
        page.locator(".count[data-health=halted]").click();
        eventually(page.locator("#map a")).hasCount(1);
        eventually(page.locator("#map a")).containsText("lag unknown");

        page.locator("#map a").click();
        Locator obstacle = page.getByTestId("obstacle");
        eventually(obstacle).hasAttribute("data-reason", Reason.LAG_ABOVE_LIMIT.name());
        eventually(obstacle).containsText("waiting for an operator");
        eventually(obstacle).containsText("pgbaton cluster explain geo-3");
    }

    @Test
    void clusterPageShowsDecisionAndSwitchoverPreview() {
        page.route("**/api/v1/clusters/orders/requests", respondWith("""
                {"id":"r1","cluster":"orders","state":"DONE","steps":[
                 {"at":"2026-01-01T00:00:00Z","text":"stop n2 cleanly, after a checkpoint; promote n1 under term 4"}]}"""));
        navigate("/clusters/orders");
        isVisible("[data-testid=node-orders-2][data-role=primary]");
        isVisible("[data-testid=decision][data-kind=FAILOVER] .steps");
        isVisible("#chart canvas");
        isVisible("[data-testid=event][data-kind=slot_dropped]");
        isVisible(".node .wide dd");
        assertThat(page.evaluate("""
                () => {
                  const value = document.querySelector('.node .wide dd');
                  value.textContent = 'copying WAL from the old primary, 43 %, about 2 min left';
                  return [value, value.closest('.node')].every(box => box.scrollWidth <= box.clientWidth);
                }""")).as("a long note fits into its node").isEqualTo(true);

        page.locator("[data-action=switchover]").click();
        hasText("[data-testid=outcome]", "stop n2 cleanly, after a checkpoint; promote n1 under term 4");
        eventually(page.locator("[data-testid=go]")).isEnabled();
        assertThat(HeadlessBrowser.seriousViolations(page)).isEqualTo(List.of());
    }

    /// The monitor has no history database here, so this also tests filtering of the events in memory.
    @Test
    void hidesAuditEventsUnlessRequested() {
        publisher.publish(Views.event("geo-4", "geo-4-down", EventKind.SERVER_DOWN, "down", Instant.now()));
        for (int number = 0; number < 80; number++) {
            publisher.publish(
                    Views.event("geo-4", "geo-4-" + number, EventKind.ACCESS_GRANTED, "granted", Instant.now()));
        }
        publisher.flush();
        navigate("/");
        awaitAllClusters();

        navigate("/events?cluster=geo-4&audit=true");
        hasText("[data-id=geo-4-79] .title b", "Access granted");
        page.locator("select[name=audit]").selectOption("");
        eventually(page.locator("[data-kind=access_granted]")).hasCount(0);

        navigate("/clusters/geo-4");
        hasText("[data-id=geo-4-down] .title b", "Server down");
        eventually(page.locator("[data-kind=access_granted]")).hasCount(0);
    }

    private static Consumer<Route> respondWith(String json) {
        return route -> route.fulfill(
                new Route.FulfillOptions().setContentType("application/json").setBody(json));
    }

    @Test
    void warnsWhenMonitorHasNoCurrentData() {
        page.route(
                "**/live/events",
                route -> route.fulfill(new Route.FulfillOptions()
                        .setContentType("text/event-stream")
                        .setBody("event: alive\ndata: 0\n\n".repeat(10))));
        navigate("/events");

        isVisible("#deaf");
    }

    @Test
    void hasNoSeriousAccessibilityViolations() {
        for (String path : List.of("/", "/?q=orders-1", "/events", "/findings", "/operations", "/notifications")) {
            navigate(path);
            isVisible("[data-testid=live][data-state=live]");
            assertThat(HeadlessBrowser.seriousViolations(page)).as(path).isEqualTo(List.of());
        }
    }

    /// An empty list must not suggest that all is healthy while findings are not evaluated.
    @Test
    void warnsThatFindingsAreNotEvaluatedWithoutHistoryDatabase() {
        String findings = baseUri.resolve("/api/v1/findings").toString();
        await().pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(page.request().get(findings).headers().get("warning"))
                                .contains("findings have not been evaluated since"));
    }

    /// `-Dpgbaton.docs.write=true` replaces the screenshots in docs/images.
    @Test
    void takesEveryScreenshotOfTheManual() throws IOException {
        Map<String, byte[]> taken = new DocScreenshots(browser, baseUri).takeAll();
        Path images = Path.of("..", "docs", "images");
        if (DocScreenshots.ARE_WRITTEN) {
            for (Map.Entry<String, byte[]> image : taken.entrySet()) {
                Files.write(images.resolve(image.getKey()), image.getValue());
            }
        }

        assertThat(images.toFile().list()).containsExactlyInAnyOrderElementsOf(taken.keySet());
    }
}
