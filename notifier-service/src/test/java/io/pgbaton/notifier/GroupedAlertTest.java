package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.incident.IncidentKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that a grouped PagerDuty alert is resolved by the successor of the notifier that opened it.
@RealKafka
@RealPostgres
@Tag("integration")
class GroupedAlertTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final int CLUSTERS = 8;

    private final String fleet = "a" + UUID.randomUUID().toString().substring(0, 8);

    @TempDir
    private Path directory;

    private RunningNotifier notifier(KafkaBroker broker, PostgresServer postgres, ReceivingHook pager) {
        RunningNotifier notifier = new RunningNotifier(
                        broker, postgres.jdbcUrl(), directory, """
                subscriptions:
                  - name: oncall
                    match: {clusters: "%s-*"}
                    to: {pagerduty: "${env:ROUTING_KEY}", name: "%s", url: "%s", allow-private: true}
                """.formatted(fleet, fleet, pager.url()))
                .environment("ROUTING_KEY", "0123456789abcdef0123456789abcdef")
                .with("group", fleet)
                .start();
        await().atMost(TIMEOUT).until(notifier::isReady);
        return notifier;
    }

    private ClusterEvent[] all(EventKind kind) {
        return IntStream.range(0, CLUSTERS)
                .mapToObj(i -> Events.of(kind, fleet + "-" + i, "test details"))
                .toArray(ClusterEvent[]::new);
    }

    private static List<String> groupedAlertActions(ReceivingHook pager) {
        return pager.received().stream()
                .map(request -> json(request.body()))
                .filter(alert -> alert.path("dedup_key").asText().equals(IncidentKey.MANY.text()))
                .map(alert -> alert.path("event_action").asText())
                .toList();
    }

    private static JsonNode json(String text) {
        try {
            return JsonCodec.mapper().readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(text, e);
        }
    }

    @Test
    void nextNotifierResolvesGroupedAlert(KafkaBroker broker, PostgresServer postgres) {
        try (ReceivingHook pager = new ReceivingHook()) {
            try (RunningNotifier first = notifier(broker, postgres, pager)) {
                first.publish(all(EventKind.FAILOVER_STARTED));
                await().atMost(TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(groupedAlertActions(pager)).contains("trigger"));
            }
            try (RunningNotifier next = notifier(broker, postgres, pager)) {
                next.publish(all(EventKind.FAILOVER_PROMOTE));
                await().atMost(TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(groupedAlertActions(pager)).endsWith("resolve"));
            }
        }
    }
}
