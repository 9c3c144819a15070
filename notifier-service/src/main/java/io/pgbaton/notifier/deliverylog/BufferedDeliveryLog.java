package io.pgbaton.notifier.deliverylog;

import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.IncidentTransition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wraps the delivery log so that the service tolerates database outages. During an outage no queries are made;
/// writes go to a bounded buffer that is flushed after reconnecting.
public final class BufferedDeliveryLog {

    /// The oldest rows are dropped when the buffer is full. They record past attempts, so no delivery is lost.
    private static final int MAX_BUFFERED_ROWS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(BufferedDeliveryLog.class);

    private final DeliveryLog log;
    private final DisabledReceivers disabled;
    private final Runnable migration;
    private final Deque<DeliveryRows.Row> buffer = new ArrayDeque<>();
    private boolean available;
    private boolean everAvailable;
    private boolean outageLogged;
    private long lost;
    private volatile boolean behind;

    public BufferedDeliveryLog(DeliveryLog log, DisabledReceivers disabled, Runnable migration) {
        this.log = log;
        this.disabled = disabled;
        this.migration = migration;
    }

    /// An operation that fails if the database is unavailable.
    @FunctionalInterface
    private interface LogOperation {
        void run() throws DeliveryLogException;
    }

    public synchronized boolean isAvailable() {
        return available;
    }

    /// True until the first attempt to connect has succeeded or failed.
    public synchronized boolean isConnecting() {
        return !everAvailable && !outageLogged;
    }

    /// Whether the database is available but cannot keep up with the writes.
    public boolean isBehind() {
        return behind;
    }

    /// Sets the flag and returns whether it changed.
    synchronized boolean behind(boolean now) {
        boolean changed = behind != now;
        behind = now;
        return changed;
    }

    /// Returns the number of dropped rows, whose outcomes will never appear in the delivery log.
    public synchronized long lost() {
        return lost;
    }

    /// Records new deliveries. Returns false if the database is unavailable.
    public boolean open(Collection<QueuedDelivery> claimed, Collection<QueuedDelivery> unclaimed) {
        return attempt(() -> log.open(claimed, unclaimed));
    }

    /// Returns the IDs of the deliveries that must wait for an earlier delivery of the same incident that this
    /// instance has not claimed. Returns an empty set if the database is unavailable.
    public Set<String> blockedByOtherInstance(Collection<QueuedDelivery> queuedDeliveries) {
        List<QueuedDelivery> following = queuedDeliveries.stream()
                .filter(queued -> !queued.delivery().notice().incident().isEmpty()
                        && queued.delivery().notice().transition() != IncidentTransition.OPENS)
                .toList();
        AtomicReference<Set<DeliveryLog.PendingNotification>> pending = new AtomicReference<>(Set.of());
        if (!following.isEmpty()) {
            attempt(() -> pending.set(log.pendingElsewhere(following.stream()
                    .map(queued -> queued.delivery().notice().incident())
                    .collect(Collectors.toSet()))));
        }
        return following.stream()
                .filter(queued -> pending.get()
                        .contains(new DeliveryLog.PendingNotification(
                                queued.delivery().notice().incident(),
                                queued.delivery().target())))
                .map(QueuedDelivery::id)
                .collect(Collectors.toSet());
    }

    /// Records the rows, buffering them if necessary.
    void note(Collection<DeliveryRows.Row> completed) {
        Map<String, DeliveryRows.Row> rows = new LinkedHashMap<>();
        completed.forEach(row -> rows.put(row.queued().id(), row));
        try {
            if (isAvailable()) {
                log.note(rows.values());
                return;
            }
        } catch (DeliveryLogException e) {
            if (!e.isRowRejected()) {
                markUnavailable(e);
            }
        }
        // Retry row by row, because the database may have rejected only one of them.
        rows.values().forEach(row -> note(row.queued(), row.status()));
    }

    /// Records a delivery's status. Returns false if the row was buffered or rejected.
    public boolean note(QueuedDelivery queued, DeliveryStatus status) {
        DeliveryRows.Row note = new DeliveryRows.Row(queued, status);
        if (bufferIfUnavailable(note)) {
            return false;
        }
        try {
            log.note(List.of(note));
            return true;
        } catch (DeliveryLogException e) {
            if (e.isRowRejected()) {
                refused(e);
            } else {
                markUnavailable(e);
                bufferRow(note);
            }
            return false;
        }
    }

    public boolean release(Collection<QueuedDelivery> queuedDeliveries) {
        return queuedDeliveries.isEmpty()
                || attempt(() -> log.release(
                        queuedDeliveries.stream().map(QueuedDelivery::id).toList()));
    }

    public void renew(Collection<QueuedDelivery> queuedDeliveries) {
        attempt(() ->
                log.renew(queuedDeliveries.stream().map(QueuedDelivery::id).toList()));
    }

    public void releaseAll() {
        attempt(log::releaseAll);
    }

    /// Deletes a batch of completed deliveries that are older than `retention`.
    public void prune(Duration retention, int limit) {
        attempt(() -> log.prune(retention, limit));
    }

    public void saveDisabledReceivers() {
        attempt(disabled::synchronize);
    }

    /// Claims due deliveries. Returns an empty list if the database is unavailable.
    public List<QueuedDelivery> claim(int limit, Instant horizon, Set<ReceiverId> except) {
        if (!isAvailable()) {
            return List.of();
        }
        try {
            return log.claim(limit, horizon, except);
        } catch (DeliveryLogException e) {
            markUnavailable(e);
            return List.of();
        }
    }

    /// Tries to reconnect. Returns true once the database is available and the buffer has been flushed.
    public boolean reconnect() {
        try {
            if (!wasEverAvailable()) {
                migration.run();
                // Release the claims left by a previous run of this instance.
                log.releaseAll();
            }
            disabled.synchronize();
            int written = flushBuffer();
            LOG.info("Connected to the history database; wrote {} buffered rows to the delivery log", written);
            return true;
        } catch (DeliveryLogException e) {
            markUnavailable(e);
        } catch (RuntimeException e) {
            // Flyway and the pool throw unchecked exceptions, which must not kill the reconnecting thread.
            markUnavailable(new DeliveryLogException(e));
        }
        return false;
    }

    private int flushBuffer() throws DeliveryLogException {
        int written = 0;
        for (DeliveryRows.Row note = next(); note != null; note = next()) {
            try {
                log.note(List.of(note));
                written++;
            } catch (DeliveryLogException e) {
                if (!e.isRowRejected()) {
                    throw e;
                }
                refused(e);
            }
            drop(note);
        }
        return written;
    }

    /// Returns the oldest buffered row. If there is none, atomically marks the database as available.
    private synchronized DeliveryRows.@Nullable Row next() {
        DeliveryRows.Row first = buffer.peekFirst();
        if (first == null) {
            available = true;
            everAvailable = true;
            outageLogged = false;
        }
        return first;
    }

    private synchronized void drop(DeliveryRows.Row note) {
        buffer.remove(note);
    }

    private synchronized boolean wasEverAvailable() {
        return everAvailable;
    }

    private boolean attempt(LogOperation operation) {
        if (!isAvailable()) {
            return false;
        }
        try {
            operation.run();
            return true;
        } catch (DeliveryLogException e) {
            if (e.isRowRejected()) {
                refused(e);
            } else {
                markUnavailable(e);
            }
            return false;
        }
    }

    private synchronized boolean bufferIfUnavailable(DeliveryRows.Row note) {
        if (!available) {
            bufferRow(note);
        }
        return !available;
    }

    private synchronized void refused(DeliveryLogException cause) {
        lost++;
        LOG.error("Failed to write a row to the delivery log: {}", cause.getMessage());
    }

    private synchronized void bufferRow(DeliveryRows.Row note) {
        if (buffer.size() >= MAX_BUFFERED_ROWS) {
            buffer.removeFirst();
            lost++;
        }
        // The delivery stays in memory, so no other instance may claim it.
        DeliveryStatus status = note.status() == DeliveryStatus.ANYWHERE ? DeliveryStatus.HERE : note.status();
        buffer.addLast(new DeliveryRows.Row(note.queued(), status));
    }

    /// Marks the database as unavailable, which stops all queries until the next successful reconnect.
    public synchronized void markUnavailable(DeliveryLogException cause) {
        available = false;
        if (!outageLogged) {
            outageLogged = true;
            LOG.warn(
                    "Cannot reach the history database; delivering from memory until it is available: {}",
                    cause.getMessage());
        }
    }
}
