package io.pgbaton.fleet.client;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Rows for the table `writes`, one a transaction and at a steady pace, over several connections at once; and those
/// that were acknowledged.
final class PacedInserts {

    private final long periodNanos;
    private final List<AcknowledgedRow> log = new ArrayList<>();
    private final AtomicLong lastId = new AtomicLong();
    private volatile boolean stopped;

    /// About `perSecond` rows a second over `connections` together.
    PacedInserts(int connections, int perSecond) {
        this.periodNanos = connections * 1_000_000_000L / perSecond;
    }

    /// Until the connection breaks or all is to stop. A row whose answer got lost counts as not written, whatever
    /// became of it. `node` is by which way the rows go.
    void insertOver(Connection connection, String node) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO writes (id) VALUES (?)")) {
            long next = System.nanoTime();
            while (!stopped) {
                long id = lastId.incrementAndGet();
                insert.setLong(1, id);
                long sent = System.nanoTime();
                insert.executeUpdate();
                synchronized (log) {
                    log.add(new AcknowledgedRow(id, sent, System.nanoTime(), node));
                }
                // who is late does not write faster afterwards
                next = Math.max(next + periodNanos - System.nanoTime(), 0) + System.nanoTime();
                LockSupport.parkNanos(next - System.nanoTime());
            }
        }
    }

    /// The time from one row to the next on one connection.
    void pause() {
        LockSupport.parkNanos(periodNanos);
    }

    boolean isStopped() {
        return stopped;
    }

    /// Waits for the end of each of `writers` for at most `patience`.
    void stop(List<Thread> writers, Duration patience) {
        stopped = true;
        try {
            for (Thread thread : writers) {
                thread.join(patience);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Every acknowledgement so far, in order.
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
