package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.access.MetricsLinter;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.TestPublisher;
import io.pgbaton.monitor.fixture.Views;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.enterprise.inject.spi.CDI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the whole service with a real broker and history database.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@Tag("monitor")
class RunningMonitorTest extends MonitorApiTestBase {

    /// Removes the trailing comma that the exporter writes after the last label.
    private String metrics() {
        return get("/metrics").body().replace(",}", "}");
    }

    @Test
    void storesEveryEventOnceAfterDatabaseOutage() {
        PostgresServer history = SharedKafkaAndHistory.history();
        publishSteadyCluster("outage");
        publishEvents("outage", 0, 50);
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(storedEvents("outage")).isEqualTo("50"));

        history.stop(StopMode.IMMEDIATE);
        try {
            publishEvents("outage", 50, 400);
            awaitHealth("outage", "OK");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(
                                    get("/api/v1/events?cluster=outage&limit=1").body())
                            .contains("outage-399"));
        } finally {
            history.start();
        }

        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(storedEvents("outage")).isEqualTo("400"));
        assertThat(queryHistory("SELECT count(DISTINCT event_id) FROM repmgr.events WHERE cluster = 'outage'"))
                .isEqualTo("400");
    }

    private void publishEvents(String cluster, int from, int to) {
        for (int i = from; i < to; i++) {
            publisher.publish(
                    Views.event(cluster, cluster + "-" + i, EventKind.SERVER_UP, "number " + i, Instant.now()));
        }
        publisher.flush();
    }

    private String storedEvents(String cluster) {
        return queryHistory("SELECT count(*) FROM repmgr.events WHERE cluster = '" + cluster + "'");
    }

    @Test
    void countsAndSkipsMalformedAndUnknownRecords() {
        publisher.send(Topic.HEARTBEATS, "broken", "no JSON".getBytes(StandardCharsets.UTF_8));
        publisher.send(Topic.HEARTBEATS, "broken", "{\"type\":\"heartbeat\"}".getBytes(StandardCharsets.UTF_8));
        publisher.send(Topic.HEARTBEATS, "broken", "{\"type\":\"from-tomorrow\"}".getBytes(StandardCharsets.UTF_8));
        publisher.send(Topic.EVENTS, "broken", new byte[] {1, 2, 3});
        publisher.send(Topic.VIEWS, "broken", "[]".getBytes(StandardCharsets.UTF_8));
        publishSteadyCluster("after-broken");
        awaitHealth("after-broken", "OK");

        // A cluster's gauges appear within a second of its first record.
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(metrics())
                        .containsPattern("pgbaton_records_total\\{[^}]*result=\"malformed\"[^}]*heartbeats\"[^}]*\\} 2")
                        .containsPattern("pgbaton_records_total\\{[^}]*result=\"unknown\"[^}]*heartbeats\"[^}]*\\} 1")
                        .contains("pgbaton_cluster_writers{cluster=\"after-broken\"} 1.0")
                        .containsPattern(
                                Pattern.compile("pgbaton_node_lag_bytes\\{cluster=\"after-broken\",node=\"2\"\\} 2000"))
                        .contains("pgbaton_heartbeat_age_seconds{cluster=\"after-broken\",node=\"1\"}")
                        .contains("pgbaton_failovers_total")
                        .contains("pgbaton_history_rows_total"));
        assertThat(MetricsLinter.problems(get("/metrics").body())).isEmpty();
    }

    @Test
    void returnsSingleLineErrorMessages() {
        publishSteadyCluster("known");
        awaitHealth("known", "OK");

        assertThat(get("/api/v1/clusters/nowhere")).satisfies(response -> {
            assertThat(response.statusCode()).isEqualTo(404);
            assertThat(response.body()).contains("\"error\":\"unknown cluster", "known");
        });
        assertThat(List.of(
                        "/api/v1/clusters/N%20o",
                        "/api/v1/events?limit=0",
                        "/api/v1/events?node=x",
                        "/api/v1/events?node=%00",
                        "/api/v1/history",
                        "/api/v1/history?cluster=known&from=yesterday",
                        "/api/v1/history?cluster=known&from=2026-01-02T00:00:00Z&to=2026-01-01T00:00:00Z"))
                .allSatisfy(path -> {
                    assertThat(get(path).statusCode()).as(path).isEqualTo(400);
                    assertThat(get(path).body())
                            .as(path)
                            .startsWith(
                                    "{\"type\":\"about:blank\",\"title\":\"Bad Request\",\"status\":400,\"detail\":\"")
                            .doesNotContain("\\n");
                });
        assertThat(get("/clusters/nowhere").statusCode()).isEqualTo(404);
        assertThat(get("/q/openapi").body()).contains("/api/v1/clusters/{cluster}", "/api/v1/stream");
    }

    @Test
    @Tag("features")
    void streamSendsStatusThenEvents() throws Exception {
        publishSteadyCluster("streamed");
        awaitHealth("streamed", "OK");
        List<String> lines = new CopyOnWriteArrayList<>();
        Thread reader = read("/api/v1/stream?cluster=streamed", "", lines);

        await().atMost(TIMEOUT).until(() -> lines.contains("event:cluster"));
        publisher.publish(Views.event("streamed", "streamed-1", EventKind.SERVER_DOWN, "n2 stopped", Instant.now()));
        publisher.flush();

        await().atMost(TIMEOUT).until(() -> lines.contains("event:event"));
        assertThat(lines).anyMatch(line -> line.startsWith("id:")).contains("retry:2000");
        String status = lines.stream()
                .filter(line -> line.startsWith("data:"))
                .findFirst()
                .orElseThrow();
        assertThat(JsonCodec.read(status.substring(5).getBytes(StandardCharsets.UTF_8), ClusterStatus.class))
                .isInstanceOf(JsonCodec.Known.class);
        String eventLine = lines.get(lines.indexOf("event:event") + 2);
        assertThat(JsonCodec.read(eventLine.substring(5).getBytes(StandardCharsets.UTF_8), ClusterEvent.class))
                .isInstanceOf(JsonCodec.Known.class);
        reader.interrupt();
    }

    @Test
    void removedClusterLeavesListsAndStreamsButKeepsItsEvents() {
        publishSteadyCluster("retired");
        awaitHealth("retired", "OK");
        List<String> stream = new CopyOnWriteArrayList<>();
        List<String> page = new CopyOnWriteArrayList<>();
        List<Thread> readers =
                List.of(read("/api/v1/stream?cluster=retired", "", stream), read("/live/fleet", "", page));
        await().atMost(TIMEOUT).until(() -> stream.contains("event:cluster") && page.contains("event:summaries"));

        publisher.publish(Views.removed(Views.steady("retired", 1, 2)));
        publisher.publish(Views.event("retired", "retired-1", EventKind.CLUSTER_REMOVED, "removed", Instant.now()));
        publisher.flush();

        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(stream).contains("event:removed");
            assertThat(page).anyMatch(line -> line.contains("\"removed\":[\"retired\"]"));
            assertThat(get("/api/v1/clusters/retired").body()).contains("it was removed from the fleet");
            assertThat(get("/api/v1/clusters").body()).doesNotContain("retired");
            assertThat(get("/api/v1/fleet").body()).doesNotContain("retired");
            assertThat(get("/api/v1/events?cluster=retired").body()).contains("retired-1");
            assertThat(metrics()).doesNotContain("cluster=\"retired\"");
        });
        readers.forEach(Thread::interrupt);
    }

    @Test
    void escapesNodeNames() {
        publishSteadyCluster("hostile");
        ClusterView view = Views.steady("hostile", 1, 2);
        ClusterView.Member second = new ClusterView.Member(
                new NodeId(2), Node.of("hostile", 2).profileNamed("<script>alert(1)</script>\"'"), true, new NodeId(1));
        publisher.publish(new ClusterView(
                view.cluster(),
                view.version() + 1,
                view.reign(),
                view.phase(),
                List.of(view.members().getFirst(), second)));
        awaitHealth("hostile", "OK");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get("/clusters/hostile").body())
                        .contains("&lt;script&gt;alert(1)&lt;/script&gt;")
                        .doesNotContain("<script>alert"));
    }

    @Test
    void invalidEventDoesNotHideOthers() {
        Instant now = Instant.now();
        String event = new String(
                JsonCodec.write(Views.event("forged", "odd-1", EventKind.SERVER_UP, "it is up", now)),
                StandardCharsets.UTF_8);
        publishSteadyCluster("forged");
        publishRawEvent("forged", event.replace(now.toString(), "+1000000000-12-31T00:00:00Z"));
        publishRawEvent("forged", event.replace("odd-1", "odd-2\\r\\nBcc: somebody"));
        publishRawEvent("forged", event.replace("odd-1", "odd-3").replace(now.toString(), "2999-01-01T00:00:00Z"));
        publisher.publish(Views.event("forged", "odd-4", EventKind.SERVER_UP, "it is up", now));
        awaitHealth("forged", "OK");

        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(get("/api/v1/events?cluster=forged").body())
                                .contains("odd-4", "odd-3")
                                .doesNotContain("odd-1", "odd-2", "2999"));
    }

    private void publishRawEvent(String cluster, String json) {
        publisher.send(Topic.EVENTS, cluster, json.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void consumesPartitionsAddedAtRuntime() {
        KafkaTopics.moveByAddingPartitions(SharedKafkaAndHistory.bootstrapServers(), "moved");
        publishSteadyCluster("moved");
        publisher.publish(Views.event("moved", "moved-1", EventKind.SERVER_UP, "it is up", Instant.now()));

        awaitHealth("moved", "OK");
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(storedEvents("moved")).isEqualTo("1"));
    }

    @Test
    void filtersClustersByLabel() {
        publishSteadyCluster("unlabelled");
        awaitHealth("unlabelled", "OK");
        publisher.publish(Views.labelled(Views.steady("labelled", 1, 2), Map.of("team", "payments", "tier", "1")));
        awaitHealth("labelled", "OK");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get("/api/v1/clusters?label=team=payments,tier=1")
                                .body())
                        .contains("\"cluster\":\"labelled\"")
                        .doesNotContain("\"cluster\":\"unlabelled\""));
        assertThat(get("/api/v1/clusters?label=payments").statusCode()).isEqualTo(400);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get("/api/v1/fleet").body()).contains("\"team\":\"payments\""));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(metrics())
                        .contains("pgbaton_cluster_label{cluster=\"labelled\",label=\"team\",value=\"payments\"} 1"));
    }

    @Test
    void servesAllWebAssetsLocally() {
        publishSteadyCluster("files");
        awaitHealth("files", "OK");
        List<String> files = Pattern.compile("(?:src|href)=\"([^\"#]+)")
                .matcher(get("/clusters/files").body())
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();

        assertThat(files).hasSizeGreaterThan(8).allSatisfy(file -> {
            assertThat(file).startsWith("/");
            assertThat(get(file).statusCode()).as(file).isEqualTo(200);
        });
    }

    @Test
    @Tag("features")
    void exposesPersistentFindingInApiMetricsAndEvents() {
        publisher.publish(Views.steady("torn", 1, 2));
        await().atMost(TIMEOUT).untilAsserted(() -> {
            long sequence = TestPublisher.nextSequence();
            publisher.publish(Node.of("torn", 1).primary(sequence, 9_000));
            publisher.publish(Node.of("torn", 2).primary(sequence, 9_000));
            publisher.flush();
            assertThat(get("/api/v1/findings?cluster=torn&severity=critical").body())
                    .contains("\"finding\":\"two_primaries\"", "n1 and n2 both accept writes");
        });

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(get("/api/v1/events?cluster=torn&event=finding_opened")
                                .body())
                        .contains("\"finding\":\"two_primaries\"", "\"severity\":\"CRITICAL\""));
        assertThat(get("/api/v1/findings?severity=red").statusCode()).isEqualTo(400);
        assertThat(metrics()).containsPattern("pgbaton_findings_open\\{[^}]*finding=\"two_primaries\"");
        assertThat(MetricsLinter.problems(get("/metrics").body())).isEmpty();
    }

    @Test
    void acceptsDatabaseSchemaOfNewerVersion() throws SQLException {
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

    @Test
    @Tag("features")
    void servesReplicationHistory() {
        publishSteadyCluster("sampled");

        await().atMost(TIMEOUT).untilAsserted(() -> {
            sendHeartbeats("sampled");
            assertThat(get("/api/v1/history?cluster=sampled&node=2&limit=1").body())
                    .contains("\"replicationLag\":1000");
        });
    }
}
