package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A service configured to listen on the network without TLS and authentication keeps warning about it.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@QuarkusTestResource(value = InsecureListenerTest.Insecure.class, restrictToAnnotatedClass = true)
@Tag("integration")
class InsecureListenerTest {

    private static final String WARNING = "This service listens on 0.0.0.0 without TLS and authentication";

    @TestHTTPResource("/")
    @SuppressWarnings("NullAway.Init")
    URI baseUri;

    public static final class Insecure implements QuarkusTestResourceLifecycleManager {

        @Override
        public Map<String, String> start() {
            return Map.of("pgbaton.security.insecure", "true", "quarkus.http.host", "0.0.0.0");
        }

        @Override
        public void stop() {}
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        URI page = URI.create("http://127.0.0.1:" + baseUri.getPort() + path);
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void warnsInWebUiAndResponseHeader() throws IOException, InterruptedException {
        assertThat(get("/").body()).contains("data-testid=\"warnings\"><li>" + WARNING);
        assertThat(get("/api/v1/clusters").headers().allValues("Pgbaton-Warning"))
                .singleElement()
                .asString()
                .startsWith(WARNING);
        assertThat(get("/q/health/ready").headers().firstValue("Pgbaton-Warning"))
                .isEmpty();
    }
}
