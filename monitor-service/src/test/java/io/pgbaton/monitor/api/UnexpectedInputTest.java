package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sends invalid input to every route in the OpenAPI description. Each error must be a client error with a problem
/// document. The class name sorts after [RunningMonitorTest], which must start without the history database.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@Tag("integration")
class UnexpectedInputTest {

    private static final List<String> VALUES = List.of(
            "%00",
            "%FF%FE",
            "-1",
            "99999999999999999999",
            "NaN",
            "%27%3B%20DROP%20TABLE%20repmgr.events%3B--",
            "%3Cscript%3Ealert(1)%3C%2Fscript%3E",
            "%0D%0ASet-Cookie:%20a=b",
            "..%2F..",
            "-999999999-01-01T00:00:00Z",
            "a".repeat(3_000));
    private static final List<String> BODIES =
            List.of("", "null", "7", "[]", "{", "{}", "{\"cluster\":7}", "\"\\u0000\"", "[".repeat(5_000));
    private static final Set<String> METHODS = Set.of("get", "post", "put", "delete", "patch");
    /// This route's response never ends.
    private static final String STREAM = "/api/v1/stream";
    /// The statuses for a proxied service that is unavailable.
    private static final Set<Integer> UPSTREAM_ERRORS = Set.of(502, 503);

    @TestHTTPResource("/")
    @SuppressWarnings("NullAway.Init")
    URI baseUri;

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<String> failures = new ArrayList<>();

    @BeforeAll
    static void startHistory() {
        PostgresServer history = SharedKafkaAndHistory.history();
        if (!history.isRunning()) {
            history.start();
        }
    }

    private static Optional<JsonNode> json(String text) {
        return JsonCodec.read(text.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                        instanceof JsonCodec.Known<JsonNode>(JsonNode value)
                ? Optional.of(value)
                : Optional.empty();
    }

    private HttpResponse<String> send(String method, String path, String body)
            throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create(baseUri.toString().replaceFirst("/$", "") + path))
                        .timeout(Duration.ofSeconds(60))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private void check(String method, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = send(method, path, body);
        int status = response.statusCode();
        boolean isProblem = response.headers()
                        .firstValue("Content-Type")
                        .filter("application/problem+json"::equals)
                        .isPresent()
                && json(response.body())
                        .map(problem -> problem.path("detail").asText())
                        .filter(detail -> !detail.isBlank() && !detail.contains("Exception"))
                        .isPresent();
        if (status >= 400 && (!isProblem || (status >= 500 && !UPSTREAM_ERRORS.contains(status)))) {
            String shown = path.length() > 200 ? path.substring(0, 200) + "…" : path;
            failures.add("%s %s %.40s: %d %.200s".formatted(method, shown, body, status, response.body()));
        }
    }

    private Iterable<Map.Entry<String, JsonNode>> routes() throws IOException, InterruptedException {
        JsonNode description =
                json(send("GET", "/q/openapi?format=json", "").body()).orElseThrow();
        List<Map.Entry<String, JsonNode>> found = new ArrayList<>();
        description.path("paths").properties().forEach(found::add);
        found.removeIf(route -> route.getKey().equals(STREAM));
        assertThat(found).hasSizeGreaterThan(15);
        return found;
    }

    private static String withPathParameters(String route, String value) {
        return route.replaceAll("\\{[^}]+}", value);
    }

    @Test
    void invalidParametersCauseNoServerError() throws IOException, InterruptedException {
        for (Map.Entry<String, JsonNode> route : routes()) {
            for (String value : VALUES) {
                if (route.getKey().contains("{")) {
                    check("GET", withPathParameters(route.getKey(), value), "");
                }
                for (JsonNode parameter : route.getValue().path("get").path("parameters")) {
                    if (parameter.path("in").asText().equals("query")) {
                        String query = "?" + parameter.path("name").asText() + "=" + value;
                        check("GET", withPathParameters(route.getKey(), "nowhere") + query, "");
                    }
                }
            }
        }
        for (String value : List.of("%00", "-1", "a=", "%3Cb%3E")) {
            check("GET", STREAM + "?severity=" + value, "");
            check("GET", STREAM + "?cluster=" + value, "");
        }
        assertThat(failures).isEmpty();
    }

    @Test
    void invalidBodiesAndMethodsCauseNoServerError() throws IOException, InterruptedException {
        for (Map.Entry<String, JsonNode> route : routes()) {
            String path = withPathParameters(route.getKey(), "nowhere");
            for (String method : METHODS) {
                if (!route.getValue().has(method)) {
                    check(method.toUpperCase(Locale.ROOT), path, "{}");
                } else if (!method.equals("get")) {
                    for (String body : BODIES) {
                        check(method.toUpperCase(Locale.ROOT), path, body);
                    }
                }
            }
        }
        assertThat(failures).isEmpty();
    }
}
