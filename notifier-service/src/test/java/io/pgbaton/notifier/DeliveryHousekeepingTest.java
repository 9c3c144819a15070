package io.pgbaton.notifier;

import static org.awaitility.Awaitility.await;

import io.pgbaton.notifier.delivery.CircuitBreaker;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DisabledReceivers;
import io.pgbaton.notifier.dispatch.DeliveryQueue;
import io.pgbaton.notifier.dispatch.OffsetTracker;
import io.pgbaton.notifier.dispatch.Outbox;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

class DeliveryHousekeepingTest {

    @Test
    void runsRemainingTasksWhenOneFails() throws InterruptedException {
        Database unconfigured = new Database(new PGSimpleDataSource());
        BufferedDeliveryLog unavailableLog = new BufferedDeliveryLog(
                new DeliveryLog(unconfigured, "test"), new DisabledReceivers(unconfigured), () -> {
                    throw new IllegalStateException("database unavailable");
                });
        Outbox outbox = new Outbox(
                (_, _) -> List.of(),
                unavailableLog,
                new DeliveryQueue(Duration.ofMinutes(2), CircuitBreaker.Rules.DEFAULT, 4),
                new OffsetTracker(),
                new Outbox.Limits(100, Clock.systemUTC()));
        CountDownLatch done = new CountDownLatch(1);
        DeliveryHousekeeping housekeeping = new DeliveryHousekeeping(
                unavailableLog,
                outbox,
                List.of(
                        new DeliveryHousekeeping.PeriodicTask(1, () -> {
                            throw new IllegalStateException("task failed");
                        }),
                        new DeliveryHousekeeping.PeriodicTask(1, done::countDown)));
        housekeeping.start();
        try {
            await().atMost(Duration.ofMinutes(2)).until(() -> done.getCount() == 0);
        } finally {
            housekeeping.stop();
        }
    }
}
