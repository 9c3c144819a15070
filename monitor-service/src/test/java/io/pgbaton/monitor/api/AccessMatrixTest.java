package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.StandingOrders;
import io.pgbaton.contracts.fleet.AuditEntry;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.monitor.fixture.HeadlessBrowser;
import io.pgbaton.monitor.fixture.TestPublisher;
import io.pgbaton.monitor.fixture.Views;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests authorization with TLS enabled, using certificates, tokens and a browser.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@WithTestResource(SecuredMonitor.class)
@Tag("monitor")
class AccessMatrixTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TestHTTPResource(value = "/", tls = true)
    @SuppressWarnings("NullAway.Init")
    URI baseUri;

    @BeforeEach
    void createClusters() {
        HttpClient admin = client(SecuredMonitor.userTls("root", "admin", "*"));
        new AccessMatrix(baseUri).createClusters(new AccessMatrix.Caller(admin, Optional.empty()));
        // These tests cause many access_denied events, so filter by type.
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get(admin, "/api/v1/events?event=server_up&limit=500")
                                .body())
                        .contains("orders-eu-1", "billing-1"));
    }

    private static HttpClient client(SSLContext tls) {
        return HttpClient.newBuilder().sslContext(tls).build();
    }

    private HttpResponse<String> get(HttpClient client, String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(baseUri.resolve(path));
        return send(client, headers.length == 0 ? request : request.headers(headers));
    }

    private HttpResponse<String> post(HttpClient client, String path, String json) {
        return send(
                client,
                HttpRequest.newBuilder(baseUri.resolve(path))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private static HttpResponse<String> send(HttpClient client, HttpRequest.Builder request) {
        try {
            return client.send(request.timeout(Duration.ofSeconds(20)).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError("Request failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    @Test
    void tokenGrantsExactlyItsRole() throws Exception {
        HttpClient anonymous = client(SecuredMonitor.anonymousTls());
        new AccessMatrix(baseUri)
                .verify(
                        anonymous,
                        (name, role, clusters) -> new AccessMatrix.Caller(
                                anonymous, Optional.of(SecuredMonitor.token(name + "-by-token", role, clusters))));
    }

    @Test
    void certificateGrantsExactlyItsRole() throws Exception {
        new AccessMatrix(baseUri)
                .verify(
                        client(SecuredMonitor.anonymousTls()),
                        (name, role, clusters) -> new AccessMatrix.Caller(
                                client(SecuredMonitor.userTls(name, role, clusters)), Optional.empty()));
        HttpClient ordersOnly = client(SecuredMonitor.userTls("olga", "viewer", "orders-*"));
        for (String path : List.of("/api/v1/clusters", "/api/v1/fleet", "/api/v1/events")) {
            assertThat(get(ordersOnly, path).body())
                    .as(path)
                    .contains("orders-eu")
                    .doesNotContain("billing");
        }
        assertThat(get(ordersOnly, "/api/v1/clusters/orders-us").body())
                .contains("known: orders-eu\"")
                .doesNotContain("billing");
        assertAudited(client(SecuredMonitor.userTls("root", "admin", "*")));
    }

    @Test
    void labelScopedRoleFollowsOnlyLabelsSetByCommand() throws Exception {
        HttpClient lena = client(SecuredMonitor.userTls("lena", "viewer", "team=stock&tier=1"));
        Map<String, String> labels = Map.of("team", "stock", "tier", "1");
        ClusterView plain = Views.steady("stock", 1, 2);
        try (TestPublisher bus = new TestPublisher(SharedKafkaAndHistory.bootstrapServers())) {
            bus.publish(Views.labelled(Views.steady("pretender", 1, 2), labels));
            bus.publish(withCommandLabels(plain, labels, 1));
            bus.flush();
            HttpClient admin = client(SecuredMonitor.userTls("root", "admin", "*"));
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(get(admin, "/api/v1/clusters?label=team=stock")
                                    .body())
                            .contains("\"pretender\"", "\"cluster\":\"stock\""));
            await().atMost(TIMEOUT)
                    .until(() -> get(lena, "/api/v1/clusters/stock").statusCode() == 200);
            assertThat(get(lena, "/api/v1/clusters").body()).contains("stock").doesNotContain("pretender", "billing");
            assertThat(get(lena, "/api/v1/clusters/pretender").statusCode()).isEqualTo(404);

            bus.publish(withCommandLabels(plain, Map.of("team", "stock"), 2));
            bus.flush();
            await().atMost(TIMEOUT)
                    .until(() -> get(lena, "/api/v1/clusters/stock").statusCode() == 404);
        }
    }

    private static ClusterView withCommandLabels(ClusterView view, Map<String, String> labels, int versionIncrement) {
        return new ClusterView(
                view.cluster(),
                view.version() + versionIncrement,
                view.reign(),
                view.phase(),
                view.members(),
                view.policy().with(StandingOrders.NONE.label(labels)));
    }

    private void assertAudited(HttpClient admin) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            String body = get(admin, "/api/v1/audit?after=0&limit=500").body();
            assertThat(body)
                    .contains("Access denied to operator-of-orders: POST /api/v1/history/cleanup")
                    .contains("Access granted to admin-of-all: POST /api/v1/history/cleanup");
            assertThat(JsonCodec.read(body.getBytes(StandardCharsets.UTF_8), AuditEntry[].class))
                    .isInstanceOfSatisfying(JsonCodec.Known.class, known -> {
                        AuditEntry last = AuditEntry.NONE;
                        for (AuditEntry entry : (AuditEntry[]) known.value()) {
                            assertThat(entry.follows(last)).isTrue();
                            last = entry;
                        }
                    });
        });
        assertThat(get(admin, "/api/v1/events?event=cluster_cleanup").body())
                .contains("admin-of-orders (tidy) deleted");
    }

    /// The service that executes a request also audits it.
    @Test
    void doesNotAuditForwardedRequests() throws Exception {
        HttpClient admin = client(SecuredMonitor.anonymousTls());
        String login = "Bearer " + SecuredMonitor.token("root", "admin", "*");
        for (String path : List.of("/api/v1/silences", "/api/v1/session/link")) {
            assertThat(send(
                                    admin,
                                    HttpRequest.newBuilder(baseUri.resolve(path))
                                            .headers("Authorization", login, "Content-Type", "application/json")
                                            .POST(HttpRequest.BodyPublishers.ofString("{}")))
                            .statusCode())
                    .as(path)
                    .isBetween(200, 202);
        }
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get(admin, "/api/v1/audit?after=0&limit=500", "Authorization", login)
                                .body())
                        .contains("Access granted to root: POST /api/v1/session/link")
                        .doesNotContain("silences"));
    }

    @Test
    void redirectsCertificateExchangeToTokenIssuer() throws Exception {
        HttpClient dora = client(SecuredMonitor.userTls("dora", "operator", "orders-*"));

        assertThat(get(dora, "/api/v1/clusters/orders-eu/view").body())
                .contains("a client certificate cannot be forwarded: open /login/certificate");
        assertThat(get(dora, "/login/certificate").headers().firstValue("Location"))
                .hasValue(SecuredMonitor.ISSUER + "/api/v1/credentials/token?page=https%3A%2F%2F" + baseUri.getHost()
                        + "%3A" + baseUri.getPort());
        assertThat(get(dora, "/").body()).contains("data-testid=\"exchange\"");
        assertThat(get(dora, "/api/v1/clusters", "Cookie", "pgbaton_session=of-yesterday")
                        .statusCode())
                .as("an expired session")
                .isEqualTo(200);
    }

    @Test
    void anonymousClientsSeeOnlyHealthStatusAndLogin() throws Exception {
        HttpClient anonymous = client(SecuredMonitor.anonymousTls());

        assertThat(get(anonymous, "/q/health/ready").body()).isEqualTo("{\"status\":\"UP\"}");
        assertThat(get(anonymous, "/api/v1/clusters").headers().firstValue("WWW-Authenticate"))
                .hasValue("Bearer realm=\"pgbaton\"");
        assertThat(get(anonymous, "/clusters/billing", "Accept", "text/html"))
                .satisfies(page -> assertThat(page.statusCode()).isEqualTo(303))
                .satisfies(page ->
                        assertThat(page.headers().firstValue("Location")).hasValue("/login?to=/clusters/billing"));
        assertThat(get(anonymous, "/events?label=team%3Dpay", "Accept", "text/html")
                        .headers()
                        .firstValue("Location"))
                .hasValue("/login?to=/events%3Flabel%3Dteam%253Dpay");
        assertThat(get(anonymous, "/api/v1/clusters", "Authorization", "Bearer x")
                        .statusCode())
                .isEqualTo(401);
        try (Socket plain = new Socket(baseUri.getHost(), baseUri.getPort())) {
            plain.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(plain.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1))
                    .doesNotContain("HTTP/1.1 200");
        }
    }

    @Test
    void closesStreamAfterCertificateIsRevoked() throws Exception {
        HttpClient eve = client(SecuredMonitor.userTls("eve", "viewer", "*"));
        HttpResponse<Stream<String>> stream = eve.send(
                HttpRequest.newBuilder(baseUri.resolve("/api/v1/stream")).build(), HttpResponse.BodyHandlers.ofLines());
        assertThat(stream.statusCode()).isEqualTo(200);
        CompletableFuture<Void> end =
                CompletableFuture.runAsync(() -> stream.body().forEach(_ -> {}));

        SecuredMonitor.revoke("eve");

        await("the stream closes before its one-hour limit").atMost(TIMEOUT).until(end::isDone);
    }

    @Test
    void acceptsTokenAsBearerAndAsSessionCookie() throws Exception {
        HttpClient anonymous = client(SecuredMonitor.anonymousTls());
        String token = SecuredMonitor.token("alice", "viewer", "orders-*");

        assertThat(get(anonymous, "/api/v1/clusters", "Authorization", "Bearer " + token)
                        .body())
                .contains("orders-eu");
        assertThat(post(anonymous, "/api/v1/session", "{\"token\":\"x.y.z\"}").statusCode())
                .isEqualTo(401);
        assertThat(post(anonymous, "/api/v1/session", "no JSON").statusCode()).isEqualTo(400);
        HttpResponse<String> session = post(anonymous, "/api/v1/session", "{\"token\":\"" + token + "\"}");
        assertThat(session.body()).isEqualTo("{\"name\":\"alice\",\"rights\":\"viewer of orders-*\"}");
        String cookie = session.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie).contains("; HTTPOnly", "; SameSite=Strict", "; Secure", "; Path=/");
        assertThat(get(anonymous, "/api/v1/clusters/orders-eu/view", "Cookie", cookie.split(";", -1)[0])
                        .body())
                .isEqualTo("GET /api/v1/clusters/orders-eu/view Bearer " + token + " ");
        assertThat(get(anonymous, "/api/v1/clusters/billing/view", "Authorization", "Bearer " + token)
                        .statusCode())
                .isEqualTo(404);
        assertThat(get(anonymous, "/", "Cookie", cookie.split(";", -1)[0]))
                .satisfies(page -> assertThat(page.body()).contains("data-testid=\"visitor\""))
                .satisfies(page ->
                        assertThat(page.headers().firstValue("Cache-Control")).hasValue("no-store"));
    }

    private String linkFor(String token) throws GeneralSecurityException {
        String response = send(
                        client(SecuredMonitor.anonymousTls()),
                        HttpRequest.newBuilder(baseUri.resolve("/api/v1/session/link"))
                                .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString("{}")))
                .body();
        return baseUri.resolve("/login#code=" + response.replaceFirst("(?s).*\"code\":\"([^\"]+)\".*", "$1"))
                .toString();
    }

    @Test
    void loginLinkOpensWebUiOnce() throws Exception {
        try (HeadlessBrowser browser = new HeadlessBrowser();
                Page page = browser.open(new Browser.NewPageOptions().setIgnoreHTTPSErrors(true))) {
            String link = linkFor(SecuredMonitor.token("alice", "viewer", "orders-*"));
            page.navigate(link);
            page.waitForURL(baseUri.toString());

            assertThat(page.locator("[data-testid=visitor]").textContent()).isEqualTo("alice");
            page.locator("[data-testid=cluster-orders-eu]").waitFor();
            assertThat(page.locator("[data-testid=cluster-billing]").count()).isZero();
            assertThat(page.locator("[data-testid=audit]").count()).isZero();

            page.locator("#log-out").click();
            page.locator("[data-testid=login]").waitFor();
            page.navigate(link);
            PlaywrightAssertions.assertThat(page.locator("[data-testid=problem]"))
                    .containsText("This login link has already been used or has expired");
            page.locator("#token").fill("no token");
            page.locator("[data-testid=login] button").click();
            page.locator("[data-testid=problem]").waitFor();
        }
    }
}
