package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/// Tests the notifier while its database is unavailable. Each test has its own PostgreSQL server.
@Tag("notifier")
class DatabaseOutageTest extends NotifierTestBase {
    @AutoClose
    private final PostgresServer postgres = PostgresServer.running();

    @Override
    String createDatabase(PostgresServer shared) {
        return postgres.jdbcUrl();
    }

    @ConcurrentTest
    void deliversDuringDatabaseOutageAndRecordsAfterwards() {
        start();
        postgres.stop(StopMode.IMMEDIATE);
        notifier.publish(Events.failover(cluster));

        awaitMails(1);
        awaitPosts(1);

        postgres.start();
        awaitLogged(2, "state = 'delivered'");
        assertThat(hook.received()).hasSize(1);
    }

    @ConcurrentTest
    void deliversWhileDatabaseHangs() {
        start();
        postgres.pause();
        try {
            notifier.publish(Events.failover(cluster));
            awaitMails(1);
            awaitPosts(1);
        } finally {
            postgres.resume();
        }
        awaitLogged(2, "state = 'delivered'");
    }

    @ConcurrentTest
    void redeliversAfterRestartDuringDatabaseOutage() {
        start();
        hook.respondWith(_ -> ReceivingHook.Reply.of(500));
        postgres.stop(StopMode.IMMEDIATE);
        notifier.publish(Events.failover(cluster));
        await().atMost(TIMEOUT)
                .until(() -> mailbox.messages().size() == 1 && !hook.received().isEmpty());

        notifier.stop();
        hook.respondWith(_ -> ReceivingHook.Reply.of(200));
        int before = hook.received().size();
        notifier.start();

        // The email may arrive twice, with the same ID, because its delivery could not be recorded.
        await().atMost(TIMEOUT).until(() -> hook.received().size() > before);
        assertThat(hook.ids()).containsOnly(hook.ids().getFirst());
        assertThat(mailbox.ids()).containsOnly(mailbox.ids().getFirst());
        postgres.start();
        awaitLogged(2, "state = 'delivered'");
    }

    @ConcurrentTest
    void pausesConsumptionWhenMemoryIsFullDuringDatabaseOutage() {
        notifier.with("memory-limit", "10").with("retry.waits", "0s,1s,3s,3s,3s,3s,3s,3s,3s,3s,3s,3s");
        start();
        hook.respondWith(_ -> ReceivingHook.Reply.of(500));
        postgres.stop(StopMode.IMMEDIATE);

        notifier.publish(IntStream.range(0, 40)
                .mapToObj(i -> Events.of(EventKind.SERVER_UP, cluster, "number " + i))
                .toArray(ClusterEvent[]::new));
        await().atMost(TIMEOUT).until(() -> notifier.metric("notifier.reader.holding") == 1);
        assertThat(notifier.metric("notifier.backlog", "place", "memory")).isLessThanOrEqualTo(12);

        hook.respondWith(_ -> ReceivingHook.Reply.of(200));
        postgres.start();
        awaitLogged(80, "state = 'delivered'");
        assertThat(notifier.metric("notifier.reader.holding")).isZero();
        assertThat(notifier.metric("notifier.read.delay")).isPositive();
    }
}
