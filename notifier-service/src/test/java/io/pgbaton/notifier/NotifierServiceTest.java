package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.access.MetricsLinter;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.enterprise.inject.spi.CDI;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// Tests the configuration, REST API, health checks and metrics under Quarkus.
@QuarkusTest
@QuarkusTestResource(value = ServiceTestResources.class, restrictToAnnotatedClass = true)
// The test that counts deliveries must run first.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("integration")
class NotifierServiceTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TestHTTPResource
    private @Nullable URI service;

    private final HttpClient http = HttpClient.newHttpClient();

    /// Strips the trailing comma that the exporter writes after labels.
    private String metrics() {
        return get("/metrics").body().replace(",}", "}");
    }

    private HttpResponse<String> get(String path) {
        try {
            return http.send(
                    HttpRequest.newBuilder(Objects.requireNonNull(service).resolve(path))
                            .timeout(Duration.ofSeconds(30))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private HttpResponse<String> change(String method, String path, String body, String edition) {
        return send(method, "/api/v1/subscriptions" + path, body, "If-Match", edition);
    }

    private HttpResponse<String> send(String method, String path, String body, String header, String edition) {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(
                            Objects.requireNonNull(service).resolve(path))
                    .timeout(Duration.ofSeconds(30))
                    .header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(body));
            if (!edition.isEmpty()) {
                request.header(header, edition);
            }
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void createsUpdatesAndDeletesSubscriptions() {
        await().atMost(TIMEOUT).until(() -> get("/api/v1/silences").statusCode() == 200);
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
        await().atMost(TIMEOUT).until(() -> get("/api/v1/silences").statusCode() == 200);

        assertThat(change(
                                "POST",
                                "/check",
                                "{\"yaml\":\"subscriptions:\\n  - name: a\\n    to:\\n      topic: t\\n\"}",
                                "")
                        .body())
                .isEqualTo("{\"subscriptions\":1,\"receivers\":1}");
    }

    private void publish(ClusterEvent event) {
        String servers = System.getProperty(ServiceTestResources.SERVERS);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers), new ByteArraySerializer(), new ByteArraySerializer())) {
            byte[] key = event.cluster().name().getBytes(StandardCharsets.UTF_8);
            var _ = producer.send(new ProducerRecord<>(Topic.EVENTS.topicName(), key, JsonCodec.write(event)));
        }
    }

    @Test
    @Order(1)
    void deliversLogsAndCountsEvent() throws IOException {
        await().atMost(TIMEOUT).until(() -> get("/q/health/ready").statusCode() == 200);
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
        // the delivery leaves the backlog shortly after it is logged
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(metrics())
                        .contains(
                                "notifier_deliveries_total{result=\"delivered\",target_kind=\"webhook\"} 1.0",
                                "notifier_backlog{place=\"memory\"} 0.0",
                                "notifier_dead_letters_total",
                                "notifier_retry_age_seconds",
                                "notifier_breaker_state{target=\"webhook:sink\"} 0.0"));
        assertThat(get("/q/health/live").statusCode()).isEqualTo(200);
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
        await().atMost(TIMEOUT).until(() -> get("/q/health/ready").statusCode() == 200);
        publish(Events.of(EventKind.SERVER_DOWN, "declared-over", "test details"));
        await().atMost(TIMEOUT).until(() -> get("/api/v1/incidents").body().contains("declared-over"));
        String id = json("/api/v1/incidents").at("/0/id").asText();
        String resolve = "/api/v1/incidents/" + id + "/resolve";

        assertThat(send("POST", resolve, "{\"by\":\"alice\"}", "", "").statusCode())
                .isEqualTo(200);

        await().atMost(TIMEOUT).until(() -> !get("/api/v1/incidents").body().contains(id));
        assertThat(get("/api/v1/incidents?all=true").body()).contains("resolved this incident: test details");
        assertThat(send("POST", resolve, "{\"by\":\"alice\"}", "", "").statusCode())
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
        await().atMost(TIMEOUT).until(() -> get("/q/health/ready").statusCode() == 200);
        for (String standby : List.of("a", "b", "c", "d", "e")) {
            publish(Events.of(EventKind.CHILD_NODE_DISCONNECT, "service-test", "standby " + standby + " detached"));
        }
        String deliveries = "/api/v1/deliveries?cluster=service-test&event=child_node_disconnect&target=webhook:sink";
        await().atMost(TIMEOUT).until(() -> all(deliveries + "&state=delivered").size() == 5);

        for (String list : List.of(deliveries, "/api/v1/incidents?cluster=service-test")) {
            assertThat(json(list + "&limit=2")).hasSize(2);
            assertThat(all(list + "&limit=2")).hasSize(5).isEqualTo(all(list));
            assertThat(all(list + "&since=2999-01-01T00:00:00Z")).isEmpty();
            assertThat(get(list + "&before=nowhere").statusCode()).isEqualTo(400);
            String tag = get(list).headers().firstValue("ETag").orElseThrow();
            assertThat(send("GET", list, "", "If-None-Match", tag).statusCode()).isEqualTo(304);
            assertThat(send("GET", list + "&limit=2", "", "If-None-Match", tag).statusCode())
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
