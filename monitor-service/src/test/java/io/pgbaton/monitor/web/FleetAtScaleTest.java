package io.pgbaton.monitor.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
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
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that the fleet page loads, scrolls and updates with 5,000 clusters, or as set by `-Dpgbaton.test.clusters`.
/// It also prints the times, which are meaningful only on an idle machine.
@QuarkusTest
@QuarkusTestResource(value = LargeFleet.class, restrictToAnnotatedClass = true)
@Tag("monitor")
class FleetAtScaleTest {

    private static final int CLUSTERS = Integer.getInteger("pgbaton.test.clusters", 5_000);
    private static final int CHANGES = 7;

    @TestHTTPResource("/")
    @SuppressWarnings("NullAway.Init")
    URI baseUri;

    @SuppressWarnings("try") // the fleet is closed explicitly before the results are checked
    @Test
    void loadsScrollsAndUpdates() throws InterruptedException {
        try (TestPublisher bus = new TestPublisher(LargeFleet.bootstrapServers());
                DemoFleet fleet = new DemoFleet(bus, CLUSTERS, Duration.ofSeconds(2));
                HeadlessBrowser browser = new HeadlessBrowser();
                Page page = browser.open(new Browser.NewPageOptions().setViewportSize(1920, 1080))) {
            Thread fleetThread = Thread.ofVirtual().start(fleet);
            page.navigate(baseUri.toString());
            Locator all = page.locator(".count b").first();
            page.waitForCondition(() -> Integer.toString(CLUSTERS).equals(all.textContent()));

            page.reload();
            page.waitForCondition(() -> page.locator("#map a").count() > 1_000);
            double painted = number(page, "performance.getEntriesByName('first-contentful-paint')[0].startTime");
            double longest = scroll(page);
            double seen = change(page, bus);

            fleet.close();
            fleetThread.join();
            System.out.printf(
                    "%d clusters: first paint %.0f ms, longest task while scrolling %.0f ms, a change shows after %.0f ms%n",
                    CLUSTERS, painted, longest, seen);
            assertThat(all.textContent()).isEqualTo(Integer.toString(CLUSTERS));
        }
    }

    private static double number(Page page, String script) {
        return ((Number) Objects.requireNonNull(page.evaluate(script))).doubleValue();
    }

    private static double scroll(Page page) {
        page.evaluate("""
                () => {
                  window.tasks = [0];
                  new PerformanceObserver((list) => window.tasks.push(...list.getEntries().map((task) => task.duration)))
                    .observe({ type: "longtask" });
                }""");
        page.mouse().move(1_000, 600);
        for (int turn = 0; turn < 60; turn++) {
            page.mouse().wheel(0, turn < 30 ? 160 : -160);
            page.waitForTimeout(30);
        }
        return number(page, "Math.max(...window.tasks)");
    }

    /// Returns the median time in milliseconds from an event to the update of its cell.
    private static double change(Page page, TestPublisher bus) {
        List<Double> latencies = new ArrayList<>();
        for (int each = 1; each <= CHANGES; each++) {
            String name = "audit-" + each;
            page.locator("[data-testid=cluster-" + name + "]").waitFor();
            long start = System.nanoTime();
            bus.publish(Views.labelled(
                    Views.of(
                            name,
                            1,
                            3,
                            new Phase.Halted(Reason.LAG_ABOVE_LIMIT, "start n1 again, or accept the data loss.")),
                    Map.of()));
            bus.publish(Views.event(name, name + "-halted", EventKind.FAILOVER_HALTED, "no candidate", Instant.now()));
            bus.flush();
            page.locator("[data-testid=cluster-" + name + "][data-health=halted]")
                    .waitFor();
            latencies.add((System.nanoTime() - start) / 1e6);
        }
        Collections.sort(latencies);
        return latencies.get(CHANGES / 2);
    }
}
