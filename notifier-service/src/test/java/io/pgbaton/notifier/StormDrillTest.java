package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.junit.UniqueName;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Simulates a thousand clusters that lose their primaries within one second and then fail over.
@RealKafka
@RealPostgres
@Tag("notifier")
class StormDrillTest {

    private static final int CLUSTERS = 1_000;
    private static final int MAX_PAGES = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final long MAX_BYTES = 32L << 20;

    private final String fleet = UniqueName.startingWith("s");

    @TempDir
    private Path directory;

    private static String subscriptions(String fleet, ReceivingHook people, ReceivingHook program, int smtp) {
        return """
                smtp: {host: 127.0.0.1, port: %d, tls: disabled, from: pgbaton@example.com}
                subscriptions:
                  - name: before
                    match: {clusters: "%s-before"}
                    to: [{email: before@example.com}, {post: "%s", name: before, text: "${title}", allow-private: true}]
                  - name: people
                    match: {clusters: "%s-storm-*", severity: WARNING}
                    to: [{email: dba@example.com}, {post: "%s", name: people, text: "${title}", allow-private: true}]
                  - name: program
                    match: {clusters: "%s-storm-*"}
                    to: {webhook: "%s", name: "%s", secret: "${env:HOOK_SECRET}", allow-private: true}
                """.formatted(smtp, fleet, people.url(), fleet, people.url(), fleet, program.url(), fleet);
    }

    private ClusterEvent[] all(EventKind kind) {
        return IntStream.range(0, CLUSTERS)
                .mapToObj(i -> Events.of(kind, fleet + "-storm-" + i, "test details"))
                .toArray(ClusterEvent[]::new);
    }

    private static long usedBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private long logged(PostgresServer postgres, String states) {
        return Long.parseLong(postgres.query("SELECT count(*) FROM notifier.deliveries WHERE cluster LIKE '" + fleet
                + "-storm-%' AND state IN (" + states + ")"));
    }

    @Test
    void sendsAtMostThreeMessagesAndLogsEveryDelivery(KafkaBroker broker, PostgresServer postgres) {
        try (ReceivingHook people = new ReceivingHook();
                ReceivingHook program = new ReceivingHook();
                ReceivingMailbox mailbox = new ReceivingMailbox();
                RunningNotifier notifier = new RunningNotifier(
                        broker, postgres.jdbcUrl(), directory, subscriptions(fleet, people, program, mailbox.port()))) {
            notifier.pooled().start();
            await().atMost(TIMEOUT).until(notifier::isReady);
            // A first alert loads the classes, which would otherwise count as memory use.
            notifier.publish(Events.of(EventKind.FAILOVER_STARTED, fleet + "-before", "test details"));
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(TIMEOUT)
                    .until(() ->
                            mailbox.messages().size() == 1 && people.received().size() == 1);
            long before = usedBytes();

            ClusterEvent[] lost = all(EventKind.FAILOVER_STARTED);
            long startNanos = System.nanoTime();
            notifier.publish(lost);
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(TIMEOUT)
                    .until(() ->
                            mailbox.messages().size() > 1 && people.received().size() > 1);
            Duration first = Duration.ofNanos(System.nanoTime() - startNanos);
            notifier.publish(all(EventKind.FAILOVER_PROMOTE));

            int expectedDeliveries = CLUSTERS * 2 * 3;
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(logged(postgres, "'delivered', 'withheld'"))
                            .as(() -> postgres.query("SELECT string_agg(n, '; ') FROM (SELECT target_kind || ' '"
                                    + " || turn || ' ' || state || ' ' || count(*) AS n"
                                    + " FROM notifier.deliveries GROUP BY target_kind, turn, state) AS g"))
                            .isEqualTo(expectedDeliveries));
            System.out.printf(
                    "first page after %d ms, %d mails, %d posts, %d webhooks, %d MiB more%n",
                    first.toMillis(),
                    mailbox.messages().size() - 1,
                    people.received().size() - 1,
                    program.received().size(),
                    (usedBytes() - before) >> 20);
            assertThat(ReceivingMailbox.header(mailbox.messages().get(1), "Subject"))
                    .as("the first alert does not wait for the group")
                    .contains("-storm-")
                    .doesNotContain("MANY INCIDENTS");
            assertThat(people.received().get(1).body()).contains("-storm-").doesNotContain("MANY INCIDENTS");
            assertThat(mailbox.messages()).hasSizeLessThanOrEqualTo(MAX_PAGES + 1);
            assertThat(people.received()).hasSizeLessThanOrEqualTo(MAX_PAGES + 1);
            assertThat(program.received()).hasSize(2 * CLUSTERS);
            assertThat(usedBytes() - before).isLessThan(MAX_BYTES);
        }
    }
}
