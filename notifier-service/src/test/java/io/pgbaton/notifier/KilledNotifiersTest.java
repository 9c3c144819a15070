package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.junit.UniqueName;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills one of two notifiers at random, fifty times, while ten thousand events are delivered.
@RealKafka
@RealPostgres
@Tag("notifier")
class KilledNotifiersTest {

    private static final int KILLS = Integer.getInteger("pgbaton.test.kills", 50);
    private static final int CLUSTERS = 2 * KILLS;
    private static final int PAIRS = 49;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Pattern MARK = Pattern.compile("event ([0-9]+)-([0-9]+) (refused|welcome)");

    private final String fleet = UniqueName.startingWith("k");
    private final Random random = new Random(20_261_123);
    private final ConcurrentLinkedQueue<String> accepted = new ConcurrentLinkedQueue<>();
    private final AtomicInteger attempts = new AtomicInteger();
    private final Map<String, Set<String>> ids = new ConcurrentHashMap<>();

    @TempDir
    private Path directory;

    @AfterEach
    void keepLogs() {
        TestDirectories.keepLogs(directory);
    }

    /// Returns repeated failovers for each cluster, plus two events that the receiver rejects.
    private List<ClusterEvent> events() {
        List<ClusterEvent> events = new ArrayList<>();
        for (int number = 0; number < 2 * PAIRS + 2; number++) {
            for (int cluster = 0; cluster < CLUSTERS; cluster++) {
                boolean refused = number % PAIRS == PAIRS - 1;
                EventKind kind = refused
                        ? EventKind.SERVER_UP
                        : number % PAIRS % 2 == 0 ? EventKind.FAILOVER_STARTED : EventKind.FAILOVER_PROMOTE;
                events.add(Events.of(
                        kind,
                        fleet + "-" + cluster,
                        "event " + cluster + "-" + number + (refused ? " refused" : " welcome")));
            }
        }
        return events;
    }

    private ReceivingHook.Reply answer(ReceivingHook.Received received) {
        Matcher mark = MARK.matcher(received.body());
        if (!mark.find()) {
            return ReceivingHook.Reply.of(204);
        }
        String event = mark.group(1) + "-" + mark.group(2);

        if (mark.group(3).equals("refused")) {
            return ReceivingHook.Reply.of(400);
        }
        ids.computeIfAbsent(event, _ -> ConcurrentHashMap.newKeySet()).add(received.id());
        if (attempts.incrementAndGet() % 50 == 0) {
            return ReceivingHook.Reply.of(503);
        }
        accepted.add(event);
        return ReceivingHook.Reply.of(204);
    }

    private NotifierProcess notifier(KafkaBroker broker, PostgresServer postgres, ReceivingHook hook, String name)
            throws IOException {
        Path instanceDirectory = Files.createDirectories(directory.resolve(fleet + name));
        Files.writeString(instanceDirectory.resolve("subscriptions.yaml"), """
                subscriptions:
                  - name: program
                    match: {clusters: "%s-*", events: "failover_*"}
                    to: {webhook: "%s", name: "%s", secret: "${env:HOOK_SECRET}", allow-private: true}
                  # Unlike a webhook, this receiver does not retry a 400.
                  - name: rejecting
                    match: {clusters: "%1$s-*", events: server_up}
                    to: {alertmanager: "%2$s", silences: false, allow-private: true}
                """.formatted(fleet, hook.url(), fleet));
        return new NotifierProcess(broker.bootstrapServers(), postgres.jdbcUrl(), fleet, instanceDirectory);
    }

    @Test
    void deliversEachEventInOrderUnderOneIdOrDeadLettersIt(KafkaBroker broker, PostgresServer postgres)
            throws IOException {
        List<ClusterEvent> events = events();
        RunningNotifier publisher = new RunningNotifier(broker, postgres.jdbcUrl(), directory, "subscriptions: []");
        try (ReceivingHook hook = new ReceivingHook()) {
            hook.respondWith(this::answer);
            try (NotifierProcess first = notifier(broker, postgres, hook, "-1");
                    NotifierProcess second = notifier(broker, postgres, hook, "-2")) {
                await().atMost(TIMEOUT).until(() -> {
                    publisher.publish(Events.failover(fleet + "-first"));
                    return !hook.received().isEmpty();
                });
                for (int kill = 0; kill < KILLS; kill++) {
                    int from = events.size() * kill / KILLS;
                    int to = events.size() * (kill + 1) / KILLS;
                    publisher.publish(events.subList(from, to).toArray(ClusterEvent[]::new));
                    awaitSomeMore(random.nextInt(to - from));
                    (random.nextBoolean() ? first : second).killAndStart();
                }
                System.out.printf("%d of %d events delivered at the last kill%n", accepted.size(), events.size());
                int expectedAccepted = events.size() - refused(events).size();
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(new HashSet<>(accepted).size())
                                .as(() -> logSummary(postgres))
                                .isEqualTo(expectedAccepted));
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(deadLetters(publisher))
                                .as(() -> logSummary(postgres))
                                .isEqualTo(refused(events)));
            }
        }
        assertThat(ids.values()).as("one id for each event").allMatch(each -> each.size() == 1);
        assertThat(outOfOrder()).isEmpty();
    }

    /// Waits for some progress, so that the kill happens in the middle of the work.
    private void awaitSomeMore(int more) {
        int before = accepted.size();
        try {
            await().atMost(Duration.ofSeconds(4)).until(() -> accepted.size() >= before + more);
        } catch (ConditionTimeoutException e) {
            // The notifier is then killed while it is idle or still starting.
        }
    }

    /// Summarizes the delivery log for failure messages.
    private String logSummary(PostgresServer postgres) {
        return postgres.query(
                "SELECT string_agg(n, '; ') FROM (SELECT concat_ws(' ', state, turn, claimed_by, count(*),"
                        + " 'due', min(due)::time(0), 'until', max(claimed_until)::time(0), 'now', now()::time(0)) AS n"
                        + " FROM notifier.deliveries WHERE cluster LIKE '" + fleet
                        + "-%' GROUP BY state, turn, claimed_by) AS g");
    }

    private static Set<String> refused(List<ClusterEvent> events) {
        Set<String> refused = new HashSet<>();
        events.stream()
                .filter(event -> event.outcome().details().endsWith("refused"))
                .forEach(event -> refused.add(event.id()));
        return refused;
    }

    private Set<String> deadLetters(RunningNotifier publisher) throws JsonProcessingException {
        Set<String> dead = new HashSet<>();
        for (String letter : publisher.read(Topic.DEAD_LETTERS, key -> key.startsWith(fleet))) {
            dead.add(JsonCodec.mapper().readTree(letter).at("/event/id").asText());
        }
        return dead;
    }

    /// Returns the resolutions that arrived before their opening event.
    private List<String> outOfOrder() {
        Map<String, Integer> first = new HashMap<>();
        int position = 0;
        for (String event : accepted) {
            first.putIfAbsent(event, position++);
        }
        List<String> violations = new ArrayList<>();
        first.forEach((event, at) -> {
            int number = Integer.parseInt(event.substring(event.indexOf('-') + 1));
            String before = event.substring(0, event.indexOf('-') + 1) + (number - 1);
            if (number % PAIRS % 2 == 1 && first.getOrDefault(before, -1) > at) {
                violations.add(event);
            }
        });
        return violations;
    }
}
