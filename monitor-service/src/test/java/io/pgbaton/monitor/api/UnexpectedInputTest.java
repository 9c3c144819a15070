package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sends invalid input to every route in the OpenAPI description. Each error must be a client error with a problem
/// document.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@Tag("monitor")
class UnexpectedInputTest extends MonitorApiTestBase {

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

    private final List<String> failures = new ArrayList<>();

    private void check(String method, String path, String body) {
        HttpResponse<String> response = request(method, path, body, "Content-Type", "application/json");
        String detail = json(response.body()).path("detail").asText();
        int status = response.statusCode();
        boolean isProblem = response.headers()
                        .firstValue("Content-Type")
                        .filter("application/problem+json"::equals)
                        .isPresent()
                && !detail.isBlank()
                && !detail.contains("Exception");
        if (status >= 400 && (!isProblem || (status >= 500 && !UPSTREAM_ERRORS.contains(status)))) {
            String shown = path.length() > 200 ? path.substring(0, 200) + "…" : path;
            failures.add("%s %s %.40s: %d %.200s".formatted(method, shown, body, status, response.body()));
        }
    }

    private Iterable<Map.Entry<String, JsonNode>> routes() {
        JsonNode description = json(get("/q/openapi?format=json").body());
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
    void invalidParametersCauseNoServerError() {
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
    void invalidBodiesAndMethodsCauseNoServerError() {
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
