package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.contract.ContractServer;
import io.pgbaton.notifier.incident.Incident;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RealPostgres
@Tag("notifier")
class KafkaOutageTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void pagesOnceAndPausesHeartbeatUntilKafkaReturns(PostgresServer postgres, @TempDir Path directory)
            throws Exception {
        try (KafkaBroker broker = KafkaBroker.startIn(directory.resolve("kafka"));
                ContractServer pager = new ContractServer(_ -> new ContractServer.Reply(202, ""));
                ReceivingHook heartbeat = new ReceivingHook();
                RunningNotifier notifier = new RunningNotifier(broker, postgres.jdbcUrl(), directory, """
        heartbeat: {url: "%s", interval: 1s, allow-private: true}
        subscriptions:
          - name: on-call
            match: {clusters: "orders*", severity: ERROR}
            to: {pagerduty: "${env:KEY}", url: "%s", allow-private: true}
        """.formatted(
                                        heartbeat.url(), pager.address("").url()))
                        .environment("KEY", "k".repeat(32))
                        .start()) {
            await().atMost(TIMEOUT).until(() -> !heartbeat.received().isEmpty());

            broker.pause();
            await().atMost(TIMEOUT).until(() -> pager.requests().size() == 1);
            assertThat(pager.last().json().at("/payload/summary").asText())
                    .contains("Kafka is unreachable, and automatic failover is unavailable");
            assertThat(notifier.isReady()).isFalse();
            int beats = heartbeat.received().size();

            Incident incident = notifier.operations()
                    .incidents()
                    .latest(ClusterId.FLEET.name())
                    .getFirst();
            new IncidentAcknowledger(notifier.operations()).acknowledge(incident, "on-call");
            await().atMost(TIMEOUT)
                    .during(Duration.ofSeconds(2))
                    .until(() -> pager.requests().size() == 2);
            assertThat(heartbeat.received()).hasSize(beats);

            broker.resume();
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(pager.requests())
                        .extracting(
                                request -> request.json().path("event_action").asText())
                        .containsExactly("trigger", "acknowledge", "resolve");
                assertThat(heartbeat.received()).hasSizeGreaterThan(beats);
            });
        }
    }
}
