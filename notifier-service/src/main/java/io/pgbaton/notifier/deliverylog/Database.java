package io.pgbaton.notifier.deliverylog;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// Runs work in a transaction. Concurrency is limited so that a burst of thousands of completed deliveries cannot
/// exhaust the pool. After a connection failure, other callers briefly fail fast.
public final class Database {

    private static final int AT_ONCE = 4;
    private static final Duration AWAY = Duration.ofMillis(500);

    private final DataSource source;
    private final Semaphore room = new Semaphore(AT_ONCE, true);
    private volatile @Nullable Absence absence;

    public Database(DataSource source) {
        this.source = source;
    }

    private record Absence(LogUnavailable why, long nanoTime) {}

    @FunctionalInterface
    public interface Work<T> {
        T on(Connection connection) throws SQLException;
    }

    public <T> T inTransaction(Work<T> work) throws LogUnavailable {
        room.acquireUninterruptibly();
        try {
            Absence known = absence;
            if (known != null && System.nanoTime() - known.nanoTime < AWAY.toNanos()) {
                throw known.why;
            }
            return run(work);
        } catch (LogUnavailable e) {
            if (!e.isRefusal() && (absence == null || !e.equals(absence.why))) {
                absence = new Absence(e, System.nanoTime());
            }
            throw e;
        } finally {
            room.release();
        }
    }

    private <T> T run(Work<T> work) throws LogUnavailable {
        try (Connection connection = source.getConnection()) {
            connection.setAutoCommit(false);
            try {
                T result = work.on(connection);
                connection.commit();
                return result;
            } catch (SQLException e) {
                rollBack(connection, e);
                throw e;
            } finally {
                restore(connection);
            }
        } catch (SQLException e) {
            throw new LogUnavailable(e);
        }
    }

    private static void rollBack(Connection connection, SQLException because) {
        try {
            connection.rollback();
        } catch (SQLException e) {
            because.addSuppressed(e);
        }
    }

    /// The pool does not reset the connection.
    private static void restore(Connection connection) throws SQLException {
        if (!connection.isClosed()) {
            connection.setAutoCommit(true);
        }
    }
}
