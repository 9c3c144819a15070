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
    private static final int MAX_BATCH_SIZE = 1_000;
    private static final Duration LINGER = Duration.ofMillis(20);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(4);

    private final BufferedDeliveryLog deliveryLog;
    private final Bounds bounds;
    private final Semaphore permits;
    private final BlockingQueue<PendingWrite> waiting = new LinkedBlockingQueue<>();
    private final Thread loop =
            Thread.ofPlatform().name("outcome-writer").daemon().unstarted(this::run);
    private volatile boolean running = true;

    public OutcomeWriter(BufferedDeliveryLog deliveryLog) {
        this(deliveryLog, new Bounds(2_000, Duration.ofSeconds(10)));
    }

    OutcomeWriter(BufferedDeliveryLog deliveryLog, Bounds bounds) {
        this.deliveryLog = deliveryLog;
        this.bounds = bounds;
        this.permits = new Semaphore(bounds.capacity());
    }

    /// The normal buffer capacity, and the timeout for acquiring space or waiting for a write.
    record Bounds(int capacity, Duration timeout) {}

    private record PendingWrite(DeliveryRows.Row row, Runnable written, boolean holdsPermit) {}

    public void start() {
        loop.start();
    }

    public boolean isAlive() {
        return loop.isAlive();
    }

    /// Queues a write. `written` runs once the row is stored or buffered for later.
    public void write(QueuedDelivery queued, DeliveryStatus status, Runnable written) {
        waiting.add(new PendingWrite(new DeliveryRows.Row(queued, status), written, acquirePermit()));
    }

    /// Reserves buffer space for one row without blocking. Returns false if there is none.
    public boolean reserve() {
        return permits.tryAcquire();
    }

    /// Queues a write after a successful [#reserve].
    public void writeReserved(QueuedDelivery queued, DeliveryStatus status, Runnable written) {
        waiting.add(new PendingWrite(new DeliveryRows.Row(queued, status), written, true));
    }

    /// Returns false on timeout. The overflow is bounded by the deliveries that are already in memory.
    private boolean acquirePermit() {
        try {
            long timeout = deliveryLog.isBehind() ? 0 : bounds.timeout().toMillis();
            if (permits.tryAcquire(timeout, TimeUnit.MILLISECONDS)) {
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
            if (!written.await(bounds.timeout().toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("Timed out waiting to record delivery {}; continuing", queued.id());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        List<PendingWrite> batch = new ArrayList<>(MAX_BATCH_SIZE);
        try {
            while (running || !waiting.isEmpty()) {
                PendingWrite first = waiting.poll(POLL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                if (first != null) {
                    batch.add(first);
                    if (waiting.size() < MAX_BATCH_SIZE / 4) {
                        Thread.sleep(LINGER);
                    }
                    waiting.drainTo(batch, MAX_BATCH_SIZE - 1);
                    write(batch);
                    releasePermits(batch);
                    batch.clear();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void releasePermits(List<PendingWrite> batch) {
        permits.release((int) batch.stream().filter(PendingWrite::holdsPermit).count());
        if (waiting.size() <= bounds.capacity() / 2 && deliveryLog.behind(false)) {
            LOG.info("The history database has caught up");
        }
    }

    private void write(List<PendingWrite> batch) {
        try {
            deliveryLog.note(batch.stream().map(PendingWrite::row).toList());
            batch.forEach(each -> each.written.run());
        } catch (RuntimeException e) {
            if (batch.size() > 1) {
                // Retry row by row, so that one invalid row does not block the others.
                batch.forEach(each -> write(List.of(each)));
                return;
            }
            PendingWrite failed = batch.getFirst();
            LOG.error(
                    "Failed to record the outcome of delivery {}",
                    failed.row.queued().id(),
                    e);
            failed.written.run();
        }
    }

    /// Flushes the remaining rows and stops.
    public void stop() throws InterruptedException {
        running = false;
        loop.join(STOP_TIMEOUT);
    }
}
