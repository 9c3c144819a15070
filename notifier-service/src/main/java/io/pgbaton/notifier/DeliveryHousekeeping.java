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
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int SWEEPS_PER_ROUND = 10;
    private static final Duration FIRST_ROUND_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(4);

    private final BufferedDeliveryLog deliveryLog;
    private final Outbox outbox;
    private final List<PeriodicTask> tasks;
    private final Thread loop = Thread.ofPlatform().name("keeper").daemon().unstarted(this::run);
    private final CountDownLatch firstRound = new CountDownLatch(1);
    private volatile boolean running = true;

    public DeliveryHousekeeping(BufferedDeliveryLog deliveryLog, Outbox outbox, List<PeriodicTask> tasks) {
        this.deliveryLog = deliveryLog;
        this.outbox = outbox;
        this.tasks = List.copyOf(tasks);
    }

    /// A task that runs every `rounds` rounds.
    public record PeriodicTask(int rounds, Runnable work) {}

    /// Starts the thread and waits briefly for the first read of the delivery log. Logged deliveries are older than
    /// the events still in Kafka and must be sent first. If the database is unavailable, startup continues without
    /// it.
    public void start() {
        loop.start();
        try {
            if (!firstRound.await(FIRST_ROUND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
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
        for (long round = 0; running; round++) {
            runTasks(round);
            firstRound.countDown();
            try {
                for (int part = 0; part < SWEEPS_PER_ROUND; part++) {
                    Thread.sleep(INTERVAL.dividedBy(SWEEPS_PER_ROUND));
                    continueSweep();
                }
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void continueSweep() {
        try {
            outbox.continueSweep();
        } catch (RuntimeException e) {
            LOG.error("Failed to scan the delivery log, will retry: {}", e, e);
        }
    }

    /// Runs each task in isolation, so that a failing task cannot block claim renewal or configuration reloads.
    private void runTasks(long round) {
        runTasks(() -> {
            if (!deliveryLog.isAvailable()) {
                deliveryLog.reconnect();
            }
        });
        runTasks(outbox::sweep);
        for (PeriodicTask task : tasks) {
            if (round % task.rounds == 0) {
                runTasks(task.work);
            }
        }
    }

    private static void runTasks(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            LOG.error("Failed to run a housekeeping task, continuing with the next one: {}", e, e);
        }
    }

    public void stop() throws InterruptedException {
        running = false;
        loop.join(STOP_TIMEOUT);
        loop.interrupt();
    }
}
