package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.plan.ServiceInstance;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetComponent;
import io.pgbaton.fleet.sink.SinkInbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("alerts")
class AlertDeliveryTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /// Covers a finding's delay, a scrape, two evaluations and `group_wait`.
    private static final Duration OBSERVATION = Duration.ofMinutes(4);

    private final List<String> rows = new ArrayList<>();

    @RegisterExtension
    static final Sandbox sandbox = Sandbox.with("--clusters", "3", "--standbys", "2");

    private AlertingStack combined;
    private AlertingStack rulesOnly;

    @BeforeEach
    void createStacks() throws Exception {
        combined = new AlertingStack();
        rulesOnly = new AlertingStack();
    }

    @AfterEach
    void stopAll() throws Exception {
        combined.close();
        rulesOnly.close();
    }

    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void receiverGetsExactlyTheDocumentedAlerts(@TempDir Path directory) throws Exception {
        startMonitoring(directory);

        failNodes();
        stop("kafka-1", "Kafka down");
        stop("failover", "Failover service down");
        stop("monitor", "Monitor down");
        stop("history", "History database down");
        stop("notifier", "Notifier down");

        assertThat(Files.readAllLines(Path.of("../../docs/monitoring/prometheus.md")))
                .containsAll(rows);
        assertThat(new SinkInbox(sandbox.fleet().folder().inbox()).messages())
                .filteredOn(message -> message.envelope().title().contains("automatic failover is unavailable"))
                .hasSize(1);
        for (AlertingStack stack : List.of(combined, rulesOnly)) {
            eventually().untilAsserted(() -> assertThat(stack.unresolved()).isEmpty());
            assertThat(stack.firing()).isEmpty();
        }
    }

    private void startMonitoring(Path directory) throws Exception {
        Fleet fleet = sandbox.fleet();
        Files.writeString(
                directory.resolve("pgbaton.token"),
                succeeds(sandbox.pgbaton(
                        "token", "create", "--role", "viewer", "--clusters", "*", "--ttl", "90d", "prometheus")));
        succeeds(sandbox.pgbaton(
                "security",
                "issue",
                "person/prometheus/viewer/*",
                "--output",
                directory.resolve("prometheus").toString()));
        Files.copy(
                Path.of("../../distribution/src/prometheus/pgbaton.rules.yml"), directory.resolve("pgbaton.rules.yml"));
        enableHttps(fleet);

        String scraping = AlertingStack.documented("prometheus.md", "scrape_configs")
                .replaceFirst(
                        "\\[\"services:.*]",
                        targets(fleet.plan().instances().stream().map(service -> service.port(fleet.plan()))))
                .replace("https://services:8742", sandbox.monitorUrl("").replace("http:", "https:"));
        combined.start(directory, scraping);
        // This Prometheus must not see that the notifier sends alerts to the other Alertmanager.
        rulesOnly.start(
                directory,
                scraping.replaceFirst(
                        "scheme: https",
                        "$0\n    metric_relabel_configs: [{source_labels: [__name__], regex: .*alertmanager_active, action: drop}]"));
        String subscription = AlertingStack.documented("consuming-events.md", "# alerts.yaml")
                .replaceFirst("\\[\"http.*]", combined.alertmanagerUrl());
        Files.writeString(fleet.folder().subscriptions(), "---\n" + subscription, StandardOpenOption.APPEND);
        for (AlertingStack stack : List.of(combined, rulesOnly)) {
            eventually().untilAsserted(() -> assertThat(stack.query("up == 1")).hasSize(12));
        }
    }

    /// On loopback, the services default to plain HTTP.
    private void enableHttps(Fleet fleet) throws Exception {
        Files.writeString(
                fleet.folder().cli(), Files.readString(fleet.folder().cli()).replace("http://", "https://"));
        for (ServiceInstance service : fleet.plan().instances()) {
            Path file = fleet.folder().configuration(service);
            Files.writeString(
                    file, Files.readString(file).replace("http://", "https://") + "pgbaton.security.https=on\n");
            FleetComponent.named(fleet, service.name()).orElseThrow().stop();
            succeeds(sandbox.run("start", service.name()));
        }
        eventually().untilAsserted(() -> succeeds(sandbox.pgbaton("service", "status")));
    }

    private static String targets(Stream<Integer> ports) {
        return ports.map(port -> "'127.0.0.1:" + port + "'").toList().toString();
    }

    /// These faults affect different clusters, so they are observed together.
    private void failNodes() throws Exception {
        succeeds(sandbox.pgbaton("standby", "switchover", "--cluster=billing", "--to=n2"));
        succeeds(sandbox.run("kill", "stock/n3", "--what", "host"));
        succeeds(sandbox.run("kill", "orders/n1"));
        eventually().pollDelay(OBSERVATION).until(() -> combined.isSettled() && rulesOnly.isSettled());

        assertThat(combined.firing())
                .anySatisfy(
                        alert -> assertThat(alert.at("/annotations/description").asText())
                                .contains("Writes were unavailable for", "No data was lost", "No action is needed"));
        addRow("Failover after a server crash", "orders");
        addRow("Switchover", "billing");
        addRow("Standby host lost", ".*");
        succeeds(sandbox.run("start", "stock/n3"));
        eventually().untilAsserted(() -> succeeds(sandbox.pgbaton("cluster", "show", "stock")));
    }

    /// An alert that the recovery causes appears in the next row.
    private void stop(String component, String fault) throws Exception {
        succeeds(sandbox.run("kill", component));
        for (AlertingStack stack : List.of(rulesOnly, combined)) {
            eventually().alias(fault).until(() -> !stack.firing().isEmpty() && stack.isSettled());
        }
        addRow(fault, ".*");
        succeeds(sandbox.run("start", component));
        eventually().untilAsserted(() -> succeeds(sandbox.pgbaton("service", "status")));
    }

    private void addRow(String fault, String clusters) {
        rows.add("| " + fault + " | " + combined.take(clusters) + " | " + rulesOnly.take(clusters) + " |");
    }

    private static String succeeds(Sandbox.Result result) {
        assertThat(result.status()).as(result.output() + result.errors()).isZero();
        return result.output();
    }

    private static ConditionFactory eventually() {
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(3))
                .ignoreExceptionsInstanceOf(IOException.class);
    }
}
