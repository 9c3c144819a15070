package io.pgbaton.notifier.deliverylog;

import io.pgbaton.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// Runs work in a transaction. Concurrency is limited so that a burst of thousands of completed deliveries cannot
/// exhaust the pool. After a connection failure, other callers briefly fail fast. A transaction that PostgreSQL aborts
/// to end a deadlock is repeated, because the database is still available.
public final class Database {

    private static final int MAX_CONCURRENCY = 4;
    private static final int MAX_ATTEMPTS = 3;
    private static final Duration FAIL_FAST_PERIOD = Duration.ofMillis(500);

    private final DataSource source;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENCY, true);
    private volatile @Nullable Outage outage;

    public Database(DataSource source) {
        this.source = source;
    }

    private record Outage(DeliveryLogException cause, long nanoTime) {}

    @FunctionalInterface
    public interface Work<T> {
        T on(Connection connection) throws SQLException;
    }

    /// Runs one statement in its own transaction and returns the number of affected rows.
    public int update(String sql, Object... parameters) throws DeliveryLogException {
        return inTransaction(Sql.of(sql, parameters)::update);
    }

    public <T> T inTransaction(Work<T> work) throws DeliveryLogException {
        permits.acquireUninterruptibly();
        try {
            Outage known = outage;
            if (known != null && System.nanoTime() - known.nanoTime < FAIL_FAST_PERIOD.toNanos()) {
                throw known.cause;
            }
            return runWithRetries(work);
        } catch (DeliveryLogException e) {
            if (!e.isRowRejected() && (outage == null || !e.equals(outage.cause))) {
                outage = new Outage(e, System.nanoTime());
            }
            throw e;
        } finally {
            permits.release();
        }
    }

    private <T> T runWithRetries(Work<T> work) throws DeliveryLogException {
        for (int attempt = 1; ; attempt++) {
            try {
                return run(work);
            } catch (DeliveryLogException e) {
                if (!e.isDeadlock() || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private <T> T run(Work<T> work) throws DeliveryLogException {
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
            throw new DeliveryLogException(e);
        }
    }

    private static void rollBack(Connection connection, SQLException failure) {
        try {
            connection.rollback();
        } catch (SQLException e) {
            failure.addSuppressed(e);
        }
    }

    /// The pool does not reset the connection.
    private static void restore(Connection connection) throws SQLException {
        if (!connection.isClosed()) {
            connection.setAutoCommit(true);
        }
    }
}
