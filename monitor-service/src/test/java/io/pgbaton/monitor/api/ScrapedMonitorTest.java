package io.pgbaton.monitor.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.vitals.Binaries;
import io.pgbaton.contracts.vitals.ServerVitals;
import io.pgbaton.fleet.access.MetricsReference;
import io.pgbaton.fleet.access.PrometheusServer;
import io.pgbaton.fleet.access.Promtool;
import io.pgbaton.monitor.fixture.Node;
import io.pgbaton.monitor.fixture.TestPublisher;
import io.pgbaton.monitor.fixture.Views;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests Prometheus and the shipped dashboard against a running monitor. One of the clusters has two primaries.
@QuarkusTest
@QuarkusTestResource(SharedKafkaAndHistory.class)
@Tag("monitor")
class ScrapedMonitorTest extends MonitorApiTestBase {

    private static final Path DASHBOARD = Path.of("..", "distribution", "src", "grafana", "pgbaton.json");
    private static final Pattern NAME = Pattern.compile("\\bpgbaton_\\w+");

    @BeforeEach
    void setUp() {
        publisher.publish(Views.labelled(Views.steady("scraped", 1, 2), Map.of("team", "payments")));
        publisher.publish(Views.steady("scraped-torn", 1, 2));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(metrics())
                        .contains(
                                "pgbaton_cluster_obstacle{",
                                "pgbaton_findings_open{",
                                "pgbaton_node_lag_bytes{",
                                "pgbaton_node_outdated{",
                                "pgbaton_node_pending_restart{",
                                "pgbaton_history_rows_total{"));
    }

    private void sendHeartbeats() {
        long sequence = TestPublisher.nextSequence();
        publisher.publish(Node.of("scraped", 1).primary(sequence, 9_000));
        ServerVitals vitals = new ServerVitals(
                List.of(),
                List.of(),
                null,
                new ServerVitals.Ages(1, 0),
                Map.of(),
                List.of(),
                List.of(),
                null,
                null,
                null,
                List.of(),
                new Binaries(List.of("postgres")));
        publisher.publish(Node.of("scraped", 1).described(vitals, Instant.now()));
        publisher.publish(Node.of("scraped", 2).standby(sequence, 1, 8_000, 7_000));
        publisher.publish(Node.of("scraped-torn", 1).primary(sequence, 9_000));
        publisher.publish(Node.of("scraped-torn", 2).primary(sequence, 9_000));
        publisher.flush();
    }

    private String metrics() {
        sendHeartbeats();
        return get("/metrics").body();
    }

    @Test
    @Tag("features")
    void metricsPassLintAndAreDocumented() throws IOException, InterruptedException {
        String metrics = metrics();

        assertThat(Promtool.problems(metrics)).isEmpty();
        assertThat(MetricsReference.difference("monitor", metrics)).isEmpty();
    }

    @Test
    void countsArchiveGaps() {
        publisher.publish(
                Views.event("scraped", "scraped-gap", EventKind.ARCHIVE_GAP, "WAL is missing", Instant.now()));

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(metrics()).contains("pgbaton_archive_gaps_total 1.0"));
    }

    /// Every query must be valid, use documented metrics, and return data if the monitor exports those metrics.
    @Test
    void dashboardQueriesReturnData() throws IOException, InterruptedException {
        assumeThat(Promtool.isInstalled("prometheus"))
                .as("prometheus is installed (package prometheus)")
                .isTrue();
        Set<String> exported = names(metrics());
        List<String> queries = JsonCodec.mapper().readTree(DASHBOARD.toFile()).findValues("expr").stream()
                .map(JsonNode::asText)
                .map(ScrapedMonitorTest::substituteVariables)
                .toList();
        assertThat(queries).hasSizeGreaterThan(15);
        assertThat(queries.stream().flatMap(query -> names(query).stream()))
                .allMatch(name -> MetricsReference.names().contains(name.replaceFirst("_(bucket|sum|count)$", "")));
        try (PrometheusServer prometheus = new PrometheusServer(baseUri.getAuthority())) {
            await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
                sendHeartbeats();
                assertThat(prometheus.query("count_over_time(pgbaton_fleet_clusters[1m]) > 2"))
                        .isNotEmpty();
            });
            assertThat(queries).allSatisfy(query -> {
                JsonNode found = prometheus.query(query);
                assertThat(found.isEmpty() && exported.containsAll(names(query)))
                        .as("nothing found for " + query)
                        .isFalse();
            });
        }
    }

    /// Substitutes Grafana's variables.
    private static String substituteVariables(String query) {
        return query.replace("$cluster", ".*").replace("$__rate_interval", "1m").replace("$__range", "1h");
    }

    private static Set<String> names(String text) {
        return NAME.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }
}
