package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.notifier.config.SubmittedSubscriptions;
import io.pgbaton.notifier.config.SubscriptionStore;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.route.Subscription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that API-managed subscriptions are the same on all notifiers, regardless of their files.
@RealKafka
@RealPostgres
@Tag("notifier")
class ManagedSubscriptionsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String FILE = "shared-secrets: HOOK_*\nsubscriptions:\n  - {name: %s, to: {topic: t}}\n";

    private static final long ANY = -1;

    @TempDir
    private Path directory;

    private RunningNotifier notifier(KafkaBroker broker, String jdbcUrl, String name) throws IOException {
        Path instanceDirectory = Files.createDirectories(directory.resolve(name));
        return new RunningNotifier(broker, jdbcUrl, instanceDirectory, FILE.formatted(name))
                .with("group", "shared")
                .with("instance", name);
    }

    private static SubscriptionStore.Result write(RunningNotifier at, long edition, String name, String yaml)
            throws Exception {
        SubmittedSubscriptions sent = SubmittedSubscriptions.one(yaml, name);
        return at.operations()
                .shared()
                .change(
                        new SubscriptionStore.ChangeRequest(
                                edition < 0 ? OptionalLong.empty() : OptionalLong.of(edition),
                                known -> known.with(sent.subscriptions().getFirst()),
                                false),
                        "alice");
    }

    private static List<String> names(RunningNotifier notifier) {
        return notifier.operations().subscriptions().get().routing().subscriptions().stream()
                .map(Subscription::name)
                .toList();
    }

    private static void awaitNames(RunningNotifier notifier, String... names) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(names(notifier)).containsExactly(names));
    }

    @Test
    void propagatesToAllInstancesAndSurvivesDatabaseLoss(KafkaBroker broker, PostgresServer postgres) throws Exception {
        try (ReceivingHook hook = new ReceivingHook()) {
            String team =
                    "match: {clusters: shared-1}\nto: {webhook: \"%s\", name: team, secret: \"${env:HOOK_SECRET}\","
                                    .formatted(hook.url())
                            + " allow-private: true}\n";
            try (RunningNotifier one =
                            notifier(broker, postgres.jdbcUrl(), "one").start();
                    RunningNotifier two =
                            notifier(broker, postgres.jdbcUrl(), "two").start()) {
                await().atMost(TIMEOUT).until(() -> one.isReady() && two.isReady());

                assertThat(write(one, 0, "team", team)).isInstanceOf(SubscriptionStore.Changed.class);
                assertThat(write(two, 0, "other", "to: {topic: t}")).isEqualTo(new SubscriptionStore.Conflict(1));

                awaitNames(two, "two", "team");
                two.publish(Events.failover("shared-1"));
                await().atMost(TIMEOUT).until(() -> !hook.received().isEmpty());

                two.subscribe(FILE.formatted("changed"));
                awaitNames(two, "changed", "team");
                postgres.execute("DELETE FROM notifier.subscriptions");
                await().atMost(TIMEOUT)
                        .until(() -> postgres.query("SELECT max(edition) FROM notifier.subscriptions")
                                .equals("1"));
            }
            String unreachable = "jdbc:postgresql://" + FreePort.closedAddress() + "/none?user=x";
            try (RunningNotifier alone = notifier(broker, unreachable, "two").start()) {
                assertThat(names(alone)).containsExactly("two", "team");
            }
        }
    }

    @Test
    void rejectsInvalidChangeWithoutEffect(KafkaBroker broker, PostgresServer postgres) throws Exception {
        try (RunningNotifier one = notifier(broker, postgres.jdbcUrl(), "one").start()) {
            await().atMost(TIMEOUT).until(one::isReady);

            assertThatThrownBy(() -> write(one, ANY, "one", "to: {topic: t}"))
                    .isInstanceOf(InvalidSubscriptionsException.class)
                    .hasMessageContaining("shared.one.name: \"one\" is already the name of another subscription");
            assertThatThrownBy(() -> write(one, ANY, "spy", "to: {post: 'https://x.example/', text: '${env:PATH}'}"))
                    .hasMessageContaining("may not reference PATH; add it to shared-secrets");
            assertThatThrownBy(() -> write(one, ANY, "spy", "to: {command: id}"))
                    .hasMessageContaining("unknown key \"command\"");
            assertThat(names(one)).contains("one").doesNotContain("spy");
        }
    }
}
