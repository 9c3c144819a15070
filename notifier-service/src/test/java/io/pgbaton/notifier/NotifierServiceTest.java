package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.access.MetricsLinter;
import io.pgbaton.fleet.access.MetricsReference;
import io.pgbaton.fleet.access.Promtool;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.enterprise.inject.spi.CDI;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the configuration, REST API, health checks and metrics under Quarkus.
@QuarkusTest
@QuarkusTestResource(value = ServiceTestResources.class, restrictToAnnotatedClass = true)
@Tag("notifier")
class NotifierServiceTest extends NotifierApiTestBase {

    @BeforeEach
    void awaitLog() {
        await().atMost(TIMEOUT).until(() -> get("/api/v1/silences").statusCode() == 200);
    }

    /// Strips the trailing comma that the exporter writes after labels.
    private String metrics() {
        return get("/metrics").body().replace(",}", "}");
    }

    private HttpResponse<String> change(String method, String path, String body, String edition) {
        String target = "/api/v1/subscriptions" + path;
        return edition.isEmpty()
                ? send(method, target, body, "Content-Type", JSON)
                : send(method, target, body, "Content-Type", JSON, "If-Match", edition);
    }

    @Test
    void createsUpdatesAndDeletesSubscriptions() {
        String tag = get("/api/v1/subscriptions").headers().firstValue("ETag").orElseThrow();

        assertThat(change("PUT", "/team", "{\"to\":{\"topic\":\"t\"}}", "").statusCode())
                .isEqualTo(428);
        HttpResponse<String> dryRun = change("PUT", "/team?dryRun=true", "{\"to\":{\"topic\":\"t\"}}", "");
        assertThat(dryRun.body()).contains("\"dryRun\":true", "\"target\":\"topic:t\"", "failover_promote");
        HttpResponse<String> invalid =
                change("PUT", "/team", "{\"yaml\":\"match: {clusters: orders}\\nto:\\n  topc: t\\n\"}", tag);
        assertThat(invalid.statusCode()).isEqualTo(400);
        assertThat(invalid.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        assertThat(invalid.body()).contains("\"line\":2", "\"field\":\"to\"", "unknown key \\\"topc\\\"");

        HttpResponse<String> created = change("PUT", "/team", "{\"to\":{\"topic\":\"t\"}}", tag);
        assertThat(created.statusCode()).as(created.body()).isEqualTo(200);
        assertThat(change("PUT", "/team", "{\"to\":{\"topic\":\"u\"}}", tag).statusCode())
                .as("stale edition")
                .isEqualTo(412);
        assertThat(get("/api/v1/subscriptions").body())
                .contains("{\"name\":\"all\",\"from\":\"file\"", "\"from\":\"rest\",\"to\":[\"topic:t\"]");
        assertThat(change("PUT", "", "[]", "*").statusCode()).isEqualTo(200);
        assertThat(change("DELETE", "/team", "", "*").statusCode()).isEqualTo(404);
    }

    @Test
    void validatesMultiLineFile() {

        assertThat(change(
                                "POST",
                                "/check",
                                "{\"yaml\":\"subscriptions:\\n  - name: a\\n    to:\\n      topic: t\\n\"}",
                                "")
                        .body())
                .isEqualTo("{\"subscriptions\":1,\"receivers\":1}");
    }

    @Test
    void deliversLogsAndCountsEvent() throws IOException {
        ClusterEvent event = Events.failover("service-test");

        publish(event);

        await().atMost(TIMEOUT)
                .until(() ->
                        get("/api/v1/deliveries?event=" + event.id()).body().contains("delivered"));
        JsonNode delivery = JsonCodec.mapper()
                .readTree(
                        get("/api/v1/deliveries?limit=5&event=failover_promote").body())
                .get(0);
        assertThat(delivery.at("/about/event").asText()).isEqualTo(event.id());
        assertThat(delivery.at("/addressed/target").asText()).isEqualTo("sink");
        assertThat(delivery.at("/state/state").asText()).isEqualTo("delivered");
        assertThat(delivery.at("/attempts/0/reply").asText()).isEqualTo("HTTP 204");
        assertThat(get("/api/v1/deliveries?cluster=service-test").body()).contains(event.id());
        assertThat(get("/api/v1/deliveries?cluster=another").body()).isEqualTo("[]");
        assertThat(MetricsLinter.problems(get("/metrics").body())).isEmpty();
        int delivered =
                all("/api/v1/deliveries?target=webhook:sink&state=delivered").size();
        // the delivery leaves the backlog shortly after it is logged
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(metrics())
                        .contains(
                                "notifier_deliveries_total{result=\"delivered\",target_kind=\"webhook\"} " + delivered
                                        + ".0",
                                "notifier_backlog{place=\"memory\"} 0.0",
                                "notifier_dead_letters_total",
                                "notifier_retry_age_seconds",
                                "notifier_breaker_state{target=\"webhook:sink\"} 0.0"));
        assertThat(get("/q/health/live").statusCode()).isEqualTo(200);
        assertMetricsAreValidAndDocumented();
    }

    /// Some metrics appear only after the first delivery.
    private void assertMetricsAreValidAndDocumented() throws IOException {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(metrics())
                        .contains(
                                "pgbaton_notifier_delivery_latency_seconds_count{", "pgbaton_notifier_breaker_state{"));

        assertThat(Promtool.problems(get("/metrics").body())).isEmpty();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(List.of(
                                "backlog",
                                "breaker_state",
                                "dead_letters_total",
                                "deliveries_total",
                                "delivery_latency_seconds_count",
                                "delivery_latency_seconds_max",
                                "events_total",
                                "log_available",
                                "log_lost_notes",
                                "reader_holding",
                                "retry_age_seconds"))
                        .allSatisfy(name -> assertThat(metrics()).containsPattern("\nnotifier_" + name + "[{ ]")));
        assertThat(MetricsReference.difference("notifier", get("/metrics").body()))
                .isEmpty();
    }

    @Test
    void rejectsInvalidLimit() {
        HttpResponse<String> response = get("/api/v1/deliveries?limit=many");

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("\"error\":\"limit=many must be between 1 and 1000\"");
    }

    @Test
    void returnsNoDeliveriesForUnprintableEventFilter() {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(get("/api/v1/deliveries?event=%00").body()).isEqualTo("[]"));
    }

    private JsonNode json(String path) throws IOException {
        return JsonCodec.mapper().readTree(get(path).body());
    }

    @Test
    void resolvesIncidentManuallyOnlyOnce() throws IOException {
        publish(Events.of(EventKind.SERVER_DOWN, "declared-over", "test details"));
        await().atMost(TIMEOUT).until(() -> get("/api/v1/incidents").body().contains("declared-over"));
        String id = json("/api/v1/incidents?cluster=declared-over").at("/0/id").asText();
        String resolve = "/api/v1/incidents/" + id + "/resolve";

        assertThat(send("POST", resolve, "{\"by\":\"alice\"}", "Content-Type", JSON)
                        .statusCode())
                .isEqualTo(200);

        await().atMost(TIMEOUT).until(() -> !get("/api/v1/incidents").body().contains(id));
        assertThat(get("/api/v1/incidents?all=true").body()).contains("resolved this incident: test details");
        assertThat(send("POST", resolve, "{\"by\":\"alice\"}", "Content-Type", JSON)
                        .statusCode())
                .isEqualTo(409);
    }

    /// Collects the IDs of all pages by following the `Link` headers.
    private List<String> all(String first) throws IOException {
        List<String> ids = new ArrayList<>();
        Optional<String> next = Optional.of(first);
        while (next.isPresent() && ids.size() < 100) {
            HttpResponse<String> page = get(next.get());
            JsonCodec.mapper()
                    .readTree(page.body())
                    .forEach(row -> ids.add(row.path("id").asText()));
            next = page.headers().firstValue("Link").map(link -> link.substring(1, link.indexOf('>')));
        }
        return ids;
    }

    @Test
    void paginatesListsAndHonorsIfNoneMatch() throws IOException {
        for (String standby : List.of("a", "b", "c", "d", "e")) {
            publish(Events.of(
                    EventKind.CHILD_NODE_DISCONNECT, "service-test-pages", "standby " + standby + " detached"));
        }
        String deliveries =
                "/api/v1/deliveries?cluster=service-test-pages&event=child_node_disconnect&target=webhook:sink";
        await().atMost(TIMEOUT).until(() -> all(deliveries + "&state=delivered").size() == 5);

        for (String list : List.of(deliveries, "/api/v1/incidents?cluster=service-test-pages")) {
            assertThat(json(list + "&limit=2")).hasSize(2);
            assertThat(all(list + "&limit=2")).hasSize(5).isEqualTo(all(list));
            assertThat(all(list + "&since=2999-01-01T00:00:00Z")).isEmpty();
            assertThat(get(list + "&before=nowhere").statusCode()).isEqualTo(400);
            String tag = get(list).headers().firstValue("ETag").orElseThrow();
            assertThat(get(list, "If-None-Match", tag).statusCode()).isEqualTo(304);
            assertThat(get(list + "&limit=2", "If-None-Match", tag).statusCode())
                    .isEqualTo(200);
        }
        assertThat(all(deliveries + "&state=dead")).isEmpty();
        assertThat(all("/api/v1/deliveries?target=nobody")).isEmpty();
    }

    @Test
    void acceptsSchemaOfNewerVersion() throws SQLException {
        Flyway flyway = CDI.current().select(Flyway.class).get();
        flyway.migrate();
        Configuration settings = flyway.getConfiguration();
        String table = settings.getSchemas()[0] + "." + settings.getTable();
        try (Connection connection = settings.getDataSource().getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(true);
            statement.execute("INSERT INTO " + table + " (installed_rank, version, description, type, script,"
                    + " installed_by, execution_time, success)"
                    + " VALUES (9999, '9999', 'later', 'SQL', 'V9999__later.sql', 'pgbaton', 1, true)");
            try {
                assertThat(flyway.migrate().migrationsExecuted).isZero();
            } finally {
                statement.execute("DELETE FROM " + table + " WHERE version = '9999'");
            }
        }
    }
}
