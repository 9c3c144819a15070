package io.pgbaton.notifier.deliverylog;

import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.incident.Turn;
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
    private static final int MOST_NOTES = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(BufferedDeliveryLog.class);

    private final DeliveryLog log;
    private final DisabledEndpoints disabled;
    private final Runnable migration;
    private final Deque<DeliveryRows.Row> notes = new ArrayDeque<>();
    private boolean available;
    private boolean everAvailable;
    private boolean complained;
    private long lost;
    private volatile boolean behind;

    public BufferedDeliveryLog(DeliveryLog log, DisabledEndpoints disabled, Runnable migration) {
        this.log = log;
        this.disabled = disabled;
        this.migration = migration;
    }

    /// An operation that fails if the database is unavailable.
    @FunctionalInterface
    private interface Writing {
        void run() throws LogUnavailable;
    }

    public synchronized boolean isAvailable() {
        return available;
    }

    /// True until the first attempt to connect has succeeded or failed.
    public synchronized boolean isConnecting() {
        return !everAvailable && !complained;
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
    public boolean open(Collection<QueuedDelivery> here, Collection<QueuedDelivery> anywhere) {
        return attempt(() -> log.open(here, anywhere));
    }

    /// Returns the IDs of the deliveries that must wait for an earlier delivery of the same incident that this
    /// instance has not claimed. Returns an empty set if the database is unavailable.
    public Set<String> elsewhere(Collection<QueuedDelivery> queuedDeliveries) {
        List<QueuedDelivery> following = queuedDeliveries.stream()
                .filter(queued -> !queued.delivery().notice().incident().isEmpty()
                        && queued.delivery().notice().turn() != Turn.OPENS)
                .toList();
        AtomicReference<Set<DeliveryLog.Owed>> owed = new AtomicReference<>(Set.of());
        if (!following.isEmpty()) {
            attempt(() -> owed.set(log.elsewhere(following.stream()
                    .map(queued -> queued.delivery().notice().incident())
                    .collect(Collectors.toSet()))));
        }
        return following.stream()
                .filter(queued -> owed.get()
                        .contains(new DeliveryLog.Owed(
                                queued.delivery().notice().incident(),
                                queued.delivery().target())))
                .map(QueuedDelivery::id)
                .collect(Collectors.toSet());
    }

    /// Records the rows, buffering them if necessary.
    void note(Collection<DeliveryRows.Row> ended) {
        Map<String, DeliveryRows.Row> rows = new LinkedHashMap<>();
        ended.forEach(row -> rows.put(row.queued().id(), row));
        try {
            if (isAvailable()) {
                log.note(rows.values());
                return;
            }
        } catch (LogUnavailable e) {
            if (!e.isRefusal()) {
                away(e);
            }
        }
        // Retry row by row, because the database may have rejected only one of them.
        rows.values().forEach(row -> note(row.queued(), row.status()));
    }

    /// Records a delivery's status. Returns false if the row was buffered or rejected.
    public boolean note(QueuedDelivery queued, DeliveryStatus status) {
        DeliveryRows.Row note = new DeliveryRows.Row(queued, status);
        if (keptWhileAway(note)) {
            return false;
        }
        try {
            log.note(List.of(note));
            return true;
        } catch (LogUnavailable e) {
            if (e.isRefusal()) {
                refused(e);
            } else {
                away(e);
                keep(note);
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
    public void prune(Duration kept, int most) {
        attempt(() -> log.prune(kept, most));
    }

    public void rememberDisabled() {
        attempt(disabled::synchronize);
    }

    /// Claims due deliveries. Returns an empty list if the database is unavailable.
    public List<QueuedDelivery> claim(int most, Instant horizon, Set<Target> except) {
        if (!isAvailable()) {
            return List.of();
        }
        try {
            return log.claim(most, horizon, except);
        } catch (LogUnavailable e) {
            away(e);
            return List.of();
        }
    }

    /// Tries to reconnect. Returns true once the database is available and the buffer has been flushed.
    public boolean reconnect() {
        try {
            if (!everReached()) {
                migration.run();
                // Release the claims left by a previous run of this instance.
                log.releaseAll();
            }
            disabled.synchronize();
            int written = writeNotes();
            LOG.info("Connected to the history database; wrote {} buffered rows to the delivery log", written);
            return true;
        } catch (LogUnavailable e) {
            away(e);
        } catch (RuntimeException e) {
            // Flyway and the pool throw unchecked exceptions, which must not kill the reconnecting thread.
            away(new LogUnavailable(e));
        }
        return false;
    }

    private int writeNotes() throws LogUnavailable {
        int written = 0;
        for (DeliveryRows.Row note = next(); note != null; note = next()) {
            try {
                log.note(List.of(note));
                written++;
            } catch (LogUnavailable e) {
                if (!e.isRefusal()) {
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
        DeliveryRows.Row first = notes.peekFirst();
        if (first == null) {
            available = true;
            everAvailable = true;
            complained = false;
        }
        return first;
    }

    private synchronized void drop(DeliveryRows.Row note) {
        notes.remove(note);
    }

    private synchronized boolean everReached() {
        return everAvailable;
    }

    private boolean attempt(Writing writing) {
        if (!isAvailable()) {
            return false;
        }
        try {
            writing.run();
            return true;
        } catch (LogUnavailable e) {
            if (e.isRefusal()) {
                refused(e);
            } else {
                away(e);
            }
            return false;
        }
    }

    private synchronized boolean keptWhileAway(DeliveryRows.Row note) {
        if (!available) {
            keep(note);
        }
        return !available;
    }

    private synchronized void refused(LogUnavailable why) {
        lost++;
        LOG.error("Failed to write a row to the delivery log: {}", why.getMessage());
    }

    private synchronized void keep(DeliveryRows.Row note) {
        if (notes.size() >= MOST_NOTES) {
            notes.removeFirst();
            lost++;
        }
        // The delivery stays in memory, so no other instance may claim it.
        DeliveryStatus status = note.status() == DeliveryStatus.ANYWHERE ? DeliveryStatus.HERE : note.status();
        notes.addLast(new DeliveryRows.Row(note.queued(), status));
    }

    /// Marks the database as unavailable, which stops all queries until the next successful reconnect.
    public synchronized void away(LogUnavailable why) {
        available = false;
        if (!complained) {
            complained = true;
            LOG.warn("Cannot reach the history database; delivering from memory until it is available: {}", why.getMessage());
        }
    }
}
