package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import io.pgbaton.monitor.fixture.HeadlessBrowser;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.TestPublisher;
import io.pgbaton.monitor.fixture.Views;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests login with a real Keycloak: the authorization code flow in a browser, and bearer tokens.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@QuarkusTestResource(value = Keycloak.class, restrictToAnnotatedClass = true)
@Tag("monitor")
class OidcLoginTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TestHTTPResource("/")
    @SuppressWarnings("NullAway.Init")
    URI baseUri;

    private final HttpClient client = HttpClient.newHttpClient();

    private HttpResponse<String> get(String path, String token) throws Exception {
        return client.send(
                HttpRequest.newBuilder(baseUri.resolve(path))
                        .header("Authorization", "Bearer " + token)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private String tokenOf(String user) throws Exception {
        String realm = ConfigProvider.getConfig().getValue("quarkus.oidc.auth-server-url", String.class);
        String form = "grant_type=password&scope=openid&client_id=pgbaton&client_secret=" + Keycloak.SECRET
                + "&username=" + user + "&password=" + user;
        HttpResponse<String> response = client.send(
                HttpRequest.newBuilder(URI.create(realm + "/protocol/openid-connect/token"))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(form))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        return new JsonObject(response.body()).getString("access_token");
    }

    private void createClusters() throws Exception {
        try (TestPublisher bus = new TestPublisher(SharedKafkaAndHistory.bootstrapServers())) {
            for (String cluster : List.of("orders-eu", "billing")) {
                bus.publish(Views.steady(cluster, 1, 2));
                bus.publish(Node.of(cluster, 1).described());
            }
            bus.flush();
        }
        String token = tokenOf("alice");
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(get("/api/v1/clusters", token).body()).contains("orders-eu"));
    }

    @Test
    void mapsGroupToConfiguredRole() throws Exception {
        createClusters();
        String alice = tokenOf("alice");

        assertThat(get("/api/v1/clusters", alice).body()).doesNotContain("billing");
        assertThat(get("/api/v1/clusters/billing", alice).statusCode()).isEqualTo(404);
        assertThat(get("/api/v1/clusters", tokenOf("bob")))
                .satisfies(response -> assertThat(response.statusCode()).isEqualTo(403))
                .satisfies(response -> assertThat(response.body()).contains("bob has no role"));
        assertThat(get("/api/v1/clusters", alice.substring(0, alice.length() - 8) + "AAAAAAAA")
                        .statusCode())
                .isEqualTo(401);
    }

    @Test
    void browserLogsInThroughProvider() throws Exception {
        createClusters();
        try (HeadlessBrowser browser = new HeadlessBrowser();
                Page page = browser.open(new Browser.NewPageOptions())) {
            page.navigate(baseUri.toString());
            page.locator("[data-testid=provider]").click();
            page.locator("#username").fill("alice");
            page.locator("#password").fill("alice");
            page.locator("#kc-login").click();
            page.waitForURL(baseUri.toString());

            assertThat(page.locator("[data-testid=visitor]").textContent()).isEqualTo("alice");
            assertThat(page.locator("[data-testid=visitor]").getAttribute("title"))
                    .isEqualTo("operator of orders-*");
            page.locator("[data-testid=cluster-orders-eu]").waitFor();
            assertThat(page.locator("[data-testid=cluster-billing]").count()).isZero();

            // Forwarded requests carry the provider's token, which is valid on its own.
            String forwarded = page.request()
                    .get(baseUri.resolve("/api/v1/clusters/orders-eu/view").toString())
                    .text();
            assertThat(forwarded).startsWith("GET /api/v1/clusters/orders-eu/view Bearer ey");
            assertThat(get("/api/v1/clusters", forwarded.split(" ", -1)[3]).body())
                    .contains("orders-eu");

            page.locator("#log-out").click();
            page.locator("[data-testid=provider]").waitFor();
        }
    }
}
