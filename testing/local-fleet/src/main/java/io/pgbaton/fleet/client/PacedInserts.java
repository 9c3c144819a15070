package io.pgbaton.fleet.client;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Inserts rows into a table at a steady rate over several connections, one row per transaction, and
/// records the acknowledged rows.
final class PacedInserts {

    private final String table;
    private final long periodNanos;
    private final List<AcknowledgedRow> log = new ArrayList<>();
    private final AtomicLong lastId = new AtomicLong();
    private volatile boolean stopped;

    /// Limits the total rate of all `connections` to about `perSecond` rows per second.
    PacedInserts(String table, int connections, int perSecond) {
        this.table = table;
        this.periodNanos = connections * 1_000_000_000L / perSecond;
    }

    /// Inserts until the connection fails or the writer is stopped. A row without an acknowledgment is not
    /// recorded, even if it was committed. `node` names the destination.
    void insertOver(Connection connection, String node) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO " + table + " (id) VALUES (?)")) {
            long next = System.nanoTime();
            while (!stopped) {
                long id = lastId.incrementAndGet();
                insert.setLong(1, id);
                long sent = System.nanoTime();
                insert.executeUpdate();
                synchronized (log) {
                    log.add(new AcknowledgedRow(id, sent, System.nanoTime(), node));
                }
                // Do not send a burst to catch up after a delay.
                next = Math.max(next + periodNanos - System.nanoTime(), 0) + System.nanoTime();
                LockSupport.parkNanos(next - System.nanoTime());
            }
        }
    }

    /// Sleeps for the interval between two rows on one connection.
    void pause() {
        LockSupport.parkNanos(periodNanos);
    }

    boolean isStopped() {
        return stopped;
    }

    /// Stops inserting and waits up to `timeout` for each of `writers`.
    void stop(List<Thread> writers, Duration timeout) {
        stopped = true;
        try {
            for (Thread thread : writers) {
                thread.join(timeout);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns all acknowledged rows in order.
    List<AcknowledgedRow> log() {
        synchronized (log) {
            return List.copyOf(log);
        }
    }

    int acknowledged() {
        synchronized (log) {
            return log.size();
        }
    }
}
