package io.pgbaton.notifier.deliverylog;

import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes delivery outcomes to the delivery log in batches, so that thousands can complete per second.
///
/// Callers wait a limited time for buffer space. If the database cannot keep up, no outcome is dropped; the service
/// logs a warning and stops consuming events.
public final class OutcomeWriter {

    private static final Logger LOG = LoggerFactory.getLogger(OutcomeWriter.class);
    private static final int AT_ONCE = 1_000;
    private static final Duration GATHER = Duration.ofMillis(20);
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Duration JOIN = Duration.ofSeconds(4);

    private final BufferedDeliveryLog deliveryLog;
    private final Bounds bounds;
    private final Semaphore room;
    private final BlockingQueue<Ended> waiting = new LinkedBlockingQueue<>();
    private final Thread loop =
            Thread.ofPlatform().name("outcome-writer").daemon().unstarted(this::run);
    private volatile boolean open = true;

    public OutcomeWriter(BufferedDeliveryLog deliveryLog) {
        this(deliveryLog, new Bounds(2_000, Duration.ofSeconds(10)));
    }

    OutcomeWriter(BufferedDeliveryLog deliveryLog, Bounds bounds) {
        this.deliveryLog = deliveryLog;
        this.bounds = bounds;
        this.room = new Semaphore(bounds.most());
    }

    /// The normal buffer capacity, and the timeout for acquiring space or waiting for a write.
    record Bounds(int most, Duration patience) {}

    private record Ended(DeliveryRows.Row row, Runnable written, boolean hadRoom) {}

    public void start() {
        loop.start();
    }

    public boolean isAlive() {
        return loop.isAlive();
    }

    /// Queues a write. `written` runs once the row is stored or buffered for later.
    public void write(QueuedDelivery queued, DeliveryStatus status, Runnable written) {
        waiting.add(new Ended(new DeliveryRows.Row(queued, status), written, awaitRoom()));
    }

    /// Reserves buffer space for one row without blocking. Returns false if there is none.
    public boolean reserve() {
        return room.tryAcquire();
    }

    /// Queues a write after a successful [#reserve].
    public void writeInReserved(QueuedDelivery queued, DeliveryStatus status, Runnable written) {
        waiting.add(new Ended(new DeliveryRows.Row(queued, status), written, true));
    }

    /// Returns false on timeout. The overflow is bounded by the deliveries that are already in memory.
    private boolean awaitRoom() {
        try {
            long patience = deliveryLog.isBehind() ? 0 : bounds.patience().toMillis();
            if (room.tryAcquire(patience, TimeUnit.MILLISECONDS)) {
                return true;
            }
            if (deliveryLog.behind(true)) {
                LOG.warn(
                        "The history database cannot keep up: {} delivery outcomes are waiting to be written. Event"
                                + " consumption is paused until they are stored",
                        waiting.size());
            }
        } catch (InterruptedException e) {
            // The service is stopping and will flush the remaining rows.
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /// Blocks until the row is stored or buffered for later.
    public void write(QueuedDelivery queued, DeliveryStatus status) {
        CountDownLatch written = new CountDownLatch(1);
        write(queued, status, written::countDown);
        try {
            if (!written.await(bounds.patience().toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("Timed out waiting to record delivery {}; continuing", queued.id());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        List<Ended> group = new ArrayList<>(AT_ONCE);
        try {
            while (open || !waiting.isEmpty()) {
                Ended first = waiting.poll(LOOK.toMillis(), TimeUnit.MILLISECONDS);
                if (first != null) {
                    group.add(first);
                    if (waiting.size() < AT_ONCE / 4) {
                        Thread.sleep(GATHER);
                    }
                    waiting.drainTo(group, AT_ONCE - 1);
                    write(group);
                    leave(group);
                    group.clear();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void leave(List<Ended> group) {
        room.release((int) group.stream().filter(Ended::hadRoom).count());
        if (waiting.size() <= bounds.most() / 2 && deliveryLog.behind(false)) {
            LOG.info("The history database has caught up");
        }
    }

    private void write(List<Ended> group) {
        try {
            deliveryLog.note(group.stream().map(Ended::row).toList());
            group.forEach(each -> each.written.run());
        } catch (RuntimeException e) {
            if (group.size() > 1) {
                // Retry row by row, so that one invalid row does not block the others.
                group.forEach(each -> write(List.of(each)));
                return;
            }
            Ended odd = group.getFirst();
            LOG.error(
                    "Failed to record the outcome of delivery {}",
                    odd.row.queued().id(),
                    e);
            odd.written.run();
        }
    }

    /// Flushes the remaining rows and stops.
    public void stop() throws InterruptedException {
        open = false;
        loop.join(JOIN);
    }
}
