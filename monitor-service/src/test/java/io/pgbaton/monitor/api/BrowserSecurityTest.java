package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.monitor.fixture.HeadlessBrowser;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.Views;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the browser security headers, and that the web UI works with them.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@Tag("monitor")
class BrowserSecurityTest extends MonitorApiTestBase {

    @Test
    @Tag("features")
    void webUiWorksUnderItsContentSecurityPolicy() {
        try (HeadlessBrowser browser = new HeadlessBrowser();
                Page page = browser.open(new Browser.NewPageOptions())) {
            List<String> violations = new CopyOnWriteArrayList<>();
            page.onConsoleMessage(message -> Optional.of(message.text())
                    .filter(text -> text.contains("Content Security Policy"))
                    .ifPresent(violations::add));
            publisher.publish(Views.steady("seen", 1, 2));
            publisher.publish(Node.of("seen", 1).described());
            publisher.publish(Node.of("seen", 1).primary(1, 9_000));
            publisher.publish(Node.of("seen", 2).standby(1, 1, 8_000, 7_000));
            publisher.flush();

            page.navigate(baseUri.resolve("/?q=seen").toString());
            eventually(page.locator("[data-testid=cluster-seen]")).isVisible();
            page.navigate(baseUri.resolve("/clusters/seen").toString());
            eventually(page.locator("[data-testid=live]")).hasAttribute("data-state", "live");
            eventually(page.locator("#chart canvas")).isVisible();
            String hostile = "<img src=x onerror=alert(1)>";
            publisher.publish(Views.event("seen", "seen-1", EventKind.SERVER_UP, hostile, Instant.now()));
            publisher.flush();
            eventually(page.locator("[data-id=seen-1] svg")).isVisible();
            eventually(page.locator("[data-id=seen-1] .details")).hasText(hostile);

            assertThat(violations).isEmpty();
            page.evaluate("document.body.setAttribute('style', 'color: red')");
            page.waitForCondition(() -> !violations.isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/metrics", "/q/health/live", "/assets/live.js", "/api/v1/clusters", "/nothing"})
    void everyResponseHasSecurityHeaders(String path) throws IOException {
        assertThat(sendRaw("GET " + path, "Host: localhost"))
                .contains("\r\nContent-Security-Policy: default-src 'none'; script-src 'self';")
                .contains("\r\nX-Content-Type-Options: nosniff\r\n")
                .contains("\r\nX-Frame-Options: DENY\r\n")
                .contains("\r\nReferrer-Policy: no-referrer\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/metrics", "/q/health/live", "/assets/live.js", "/api/v1/clusters"})
    void rejectsUnknownHostName(String path) throws IOException {
        assertThat(sendRaw("GET " + path, "Host: rebound.example"))
                .startsWith("HTTP/1.1 421 ")
                .contains("pgbaton.http.hosts");
    }

    @Test
    void rejectsCrossSiteCleanupRequest() throws IOException {
        String cleanup = "POST /api/v1/history/cleanup";
        assertThat(sendRaw(cleanup, "Host: localhost", "Content-Length: 0")).startsWith("HTTP/1.1 415 ");
        assertThat(sendRaw(
                        cleanup,
                        "Host: localhost",
                        "Content-Length: 0",
                        "Content-Type: application/json",
                        "Origin: http://page.example"))
                .startsWith("HTTP/1.1 403 ");
    }

    @Test
    void inheritsSharedHttpDefaults() {
        Config config = ConfigProvider.getConfig();
        assertThat(config.getValue("quarkus.http.host", String.class)).isEqualTo("127.0.0.1");
        assertThat(config.getValue("quarkus.http.http2", Boolean.class)).isFalse();
    }

    @Test
    void limitsRequestSize() throws IOException {
        String json = "Content-Type: application/json";
        assertThat(sendRaw("GET /", "Host: localhost", "X: " + "x".repeat(9_000)))
                .startsWith("HTTP/1.1 431 ");
        assertThat(sendRaw("POST /api/v1/history/cleanup", "Host: localhost", json, "Content-Length: 100000"))
                .startsWith("HTTP/1.1 413 ");
    }

    /// Uses a socket, because the JDK's HTTP clients do not allow setting the Host header.
    private String sendRaw(String requestLine, String... headers) throws IOException {
        String request = requestLine + " HTTP/1.1\r\nConnection: close\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
        try (Socket socket = new Socket(baseUri.getHost(), baseUri.getPort())) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static LocatorAssertions eventually(Locator locator) {
        return PlaywrightAssertions.assertThat(locator);
    }
}
