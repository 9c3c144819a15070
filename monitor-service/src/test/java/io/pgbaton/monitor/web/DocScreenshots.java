package io.pgbaton.monitor.web;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.fixture.HeadlessBrowser;
import io.pgbaton.monitor.history.series.ClusterSeries;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// Takes the screenshots in docs/images. All content comes from the service, except for the generated 24-hour chart
/// data.
record DocScreenshots(HeadlessBrowser browser, URI baseUri) {

    static final boolean ARE_WRITTEN = Boolean.getBoolean("pgbaton.docs.write");

    private static final int POINTS = 300;

    /// Returns the images by file name. Fails if a page lacks the content that its image must show.
    Map<String, byte[]> takeAll() {
        Browser.NewPageOptions phone =
                options(390, 780, ColorScheme.DARK).setIsMobile(true).setHasTouch(true);
        return Map.of(
                "fleet-dark.png",
                take("/", options(1440, 810, ColorScheme.DARK), "#map a"),
                "cluster-light.png",
                take("/clusters/orders?range=24h", options(1280, 960, ColorScheme.LIGHT), "#chart canvas"),
                "decision-dark.png",
                takeDecision(),
                "fleet-phone.png",
                take("/?sort=health", phone, "#map a"));
    }

    private static Browser.NewPageOptions options(int width, int height, ColorScheme scheme) {
        return new Browser.NewPageOptions().setViewportSize(width, height).setColorScheme(scheme);
    }

    private byte[] take(String path, Browser.NewPageOptions options, String awaited) {
        try (Page page = browser.open(options)) {
            page.route("**/series?*", DocScreenshots::respondWithOneDay);
            page.navigate(baseUri.resolve(path).toString());
            page.locator(awaited).first().waitFor();
            page.locator("[data-testid=live][data-state=live]").waitFor();
            if (ARE_WRITTEN) {
                // Lets the animations finish.
                page.waitForTimeout(2_000);
            }
            return page.screenshot();
        }
    }

    private byte[] takeDecision() {
        try (Page page = browser.open(options(1280, 960, ColorScheme.DARK))) {
            page.navigate(baseUri.resolve("/clusters/orders").toString());
            Locator decision = page.locator(".p-decisions");
            decision.locator(".steps").waitFor();
            return decision.screenshot();
        }
    }

    private static void respondWithOneDay(Route route) {
        Instant to = Instant.now();
        Instant from = to.minusSeconds(86_400);
        List<ClusterSeries.OfNode> nodes = new ArrayList<>();
        for (int node = 1; node <= 4; node++) {
            nodes.add(series(node, from.getEpochSecond()));
        }
        String json = new String(
                JsonCodec.write(new ClusterSeries(from, to, 86_400 / POINTS, nodes)), StandardCharsets.UTF_8);
        route.fulfill(
                new Route.FulfillOptions().setContentType("application/json").setBody(json));
    }

    private static ClusterSeries.OfNode series(int node, long from) {
        Random random = new Random(node);
        boolean primary = node == 2;
        List<Long> at = new ArrayList<>();
        List<@Nullable Long> lag = new ArrayList<>();
        List<@Nullable Long> written = new ArrayList<>();
        List<@Nullable Long> free = new ArrayList<>();
        List<@Nullable Long> size = new ArrayList<>();
        List<@Nullable Long> retained = new ArrayList<>();
        for (int point = 0; point < POINTS; point++) {
            // Simulate a daily load cycle and a nightly backup.
            double busy = 1.2 + Math.sin(point * 2 * Math.PI / POINTS);
            boolean backup = point > 60 && point < 75;
            at.add(from + point * 86_400L / POINTS);
            lag.add(primary ? null : (long) (busy * random.nextInt(60_000) + (backup && node == 4 ? 9_000_000 : 0)));
            written.add(primary ? (long) (busy * 2_000_000 + random.nextInt(600_000)) : null);
            free.add((long) (420e9 - point * 2e8 - node * 12e9));
            size.add(1_000_000_000_000L);
            retained.add(primary ? 16_000_000L + random.nextInt(9_000_000) + (backup ? 40_000_000L : 0) : null);
        }
        return new ClusterSeries.OfNode(new NodeId(node), "n" + node, at, lag, lag, written, free, size, retained);
    }
}
