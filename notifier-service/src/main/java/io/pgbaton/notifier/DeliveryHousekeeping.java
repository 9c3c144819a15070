package io.pgbaton.notifier;

import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.dispatch.Outbox;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs background work once per second: reconnects to the delivery log, loads due deliveries from it, and runs the
/// periodic tasks.
public final class DeliveryHousekeeping {

    private static final Logger LOG = LoggerFactory.getLogger(DeliveryHousekeeping.class);
    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final int PARTS = 10;
    private static final Duration FIRST_LOOK = Duration.ofSeconds(5);
    private static final Duration JOIN = Duration.ofSeconds(4);

    private final BufferedDeliveryLog deliveryLog;
    private final Outbox outbox;
    private final List<Chore> chores;
    private final Thread loop = Thread.ofPlatform().name("keeper").daemon().unstarted(this::run);
    private final CountDownLatch firstRound = new CountDownLatch(1);
    private volatile boolean open = true;

    public DeliveryHousekeeping(BufferedDeliveryLog deliveryLog, Outbox outbox, List<Chore> chores) {
        this.deliveryLog = deliveryLog;
        this.outbox = outbox;
        this.chores = List.copyOf(chores);
    }

    /// A task that runs every `rounds` rounds.
    public record Chore(int rounds, Runnable work) {}

    /// Starts the thread and waits briefly for the first read of the delivery log. Logged deliveries are older than
    /// the events still in Kafka and must be sent first. If the database is unavailable, startup continues without
    /// it.
    public void start() {
        loop.start();
        try {
            if (!firstRound.await(FIRST_LOOK.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("The history database is not responding; starting without it");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public boolean isAlive() {
        return loop.isAlive();
    }

    private void run() {
        for (long round = 0; open; round++) {
            attend(round);
            firstRound.countDown();
            try {
                for (int part = 0; part < PARTS; part++) {
                    Thread.sleep(ROUND.dividedBy(PARTS));
                    sweepOn();
                }
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void sweepOn() {
        try {
            outbox.sweepOn();
        } catch (RuntimeException e) {
            LOG.error("Failed to scan the delivery log, will retry: {}", e, e);
        }
    }

    /// Runs each task in isolation, so that a failing task cannot block claim renewal or configuration reloads.
    private void attend(long round) {
        attend(() -> {
            if (!deliveryLog.isAvailable()) {
                deliveryLog.reconnect();
            }
        });
        attend(outbox::sweep);
        for (Chore chore : chores) {
            if (round % chore.rounds == 0) {
                attend(chore.work);
            }
        }
    }

    private static void attend(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            LOG.error("Failed to run a housekeeping task, continuing with the next one: {}", e, e);
        }
    }

    public void stop() throws InterruptedException {
        open = false;
        loop.join(JOIN);
        loop.interrupt();
    }
}
