package io.pgbaton.monitor.history.table;

import io.agroal.api.AgroalDataSource;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.service.jdbc.Migrations;
import io.pgbaton.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs transactions on the history database, which may be down at any time. If it is down at startup, the schema
/// is migrated when it becomes available. The start and end of each outage are logged once.
@ApplicationScoped
public class HistoryDatabase {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryDatabase.class);

    /// The SQLSTATE for a connection that cannot be established.
    private static final String CONNECTION_UNABLE = "08001";

    private static final String CONNECTION_FAILURE = "08006";
    private static final int MIGRATION_LOCK_TIMEOUT_SECONDS = 5;

    private static final long RECENT_FAILURE_NANOS = Duration.ofSeconds(2).toNanos();

    private static final Set<String> DATA_ERROR_CLASSES = Set.of("22", "23", "54");

    private final DataSource source;
    private final Flyway flyway;
    private final Lock migrating = new ReentrantLock();
    private volatile boolean migrated;
    private volatile long downSinceNanos;
    private volatile long failedNanos = System.nanoTime() - RECENT_FAILURE_NANOS;
    private volatile boolean down = true;
    private volatile boolean outageLogged;

    /// `this` escapes only to the gauge, which is not read until metrics are scraped.
    @SuppressWarnings("this-escape")
    public HistoryDatabase(DataSource source, Flyway flyway, MeterRegistry metrics) {
        this.source = source;
        this.flyway = flyway;
        Gauge.builder("pgbaton.history.up", this, database -> database.isUp() ? 1 : 0)
                .description("Whether the last access to the history database succeeded")
                .register(metrics);
    }

    /// The body of a transaction.
    @FunctionalInterface
    public interface Work<T> {
        T execute(Connection connection) throws SQLException;
    }

    /// Runs the work in one transaction, without retrying.
    public <T> T transact(Work<T> work) throws SQLException {
        try {
            migrate();
            T result = attempt(work);
            markUp();
            return result;
        } catch (SQLException e) {
            if (isUnreachable(e)) {
                markDown(e);
            }
            // After the loss of the database's host, each pooled connection would wait for its own timeout.
            if (CONNECTION_FAILURE.equals(e.getSQLState()) && source instanceof AgroalDataSource pool) {
                pool.flush(AgroalDataSource.FlushMode.GRACEFUL);
            }
            throw e;
        }
    }

    private <T> T attempt(Work<T> work) throws SQLException {
        try (Connection connection = source.getConnection()) {
            connection.setAutoCommit(false);
            try {
                T result = work.execute(connection);
                connection.commit();
                return result;
            } catch (SQLException e) {
                rollback(connection, e);
                throw e;
            }
        }
    }

    private static void rollback(Connection connection, SQLException cause) {
        try {
            connection.rollback();
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }

    /// Migrates the schema under a lock with a timeout. During an outage many callers could queue here and exhaust
    /// the threads that serve requests that need no database.
    private void migrate() throws SQLException {
        if (migrated) {
            return;
        }
        if (!tryLockMigration()) {
            throw new SQLException("the schema has not been created yet", CONNECTION_UNABLE);
        }
        try {
            migrateLocked();
        } finally {
            migrating.unlock();
        }
    }

    private boolean tryLockMigration() {
        try {
            return migrating.tryLock(MIGRATION_LOCK_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void migrateLocked() throws SQLException {
        if (migrated) {
            return;
        }
        // Fails fast, with a clearer message than Flyway's, if the database is unreachable.
        source.getConnection().close();
        try {
            Migrations.apply(flyway);
            reportOutdatedViews();
            migrated = true;
        } catch (FlywayException e) {
            throw new SQLException("failed to migrate the repmgr schema: " + oneLine(e), e);
        }
    }

    private void reportOutdatedViews() throws SQLException {
        try (Connection connection = source.getConnection()) {
            for (String view :
                    Sql.of("SELECT name FROM repmgr.outdated_views").list(connection, row -> row.getString(1))) {
                LOG.error(
                        "The view {} reads a table that was replaced, so it misses new rows. Its owner must run the statement in repmgr.outdated_views.",
                        view);
            }
        }
    }

    /// Whether an access has just failed. Callers with a fallback use it, because another attempt would take
    /// seconds.
    public boolean failedRecently() {
        return down && System.nanoTime() - failedNanos < RECENT_FAILURE_NANOS;
    }

    public boolean isUp() {
        return migrated && !down;
    }

    private synchronized void markUp() {
        if (down && outageLogged) {
            Duration outage = Duration.ofNanos(System.nanoTime() - downSinceNanos);
            LOG.info("The history database is available again after {} s; catching up from Kafka", outage.toSeconds());
        }
        down = false;
        outageLogged = false;
    }

    private synchronized void markDown(SQLException cause) {
        if (!outageLogged) {
            outageLogged = true;
            downSinceNanos = System.nanoTime();
            LOG.warn(
                    "Cannot reach the history database: {}. Records stay in Kafka and will be stored when it is available again.",
                    oneLine(cause));
        }
        failedNanos = System.nanoTime();
        down = true;
    }

    /// Whether the error is anything other than a problem with the rows: invalid data, a constraint violation or an
    /// oversized value.
    public static boolean isUnreachable(SQLException e) {
        String state = e.getSQLState();
        return state == null || DATA_ERROR_CLASSES.stream().noneMatch(state::startsWith);
    }

    public static String oneLine(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        return message.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .findFirst()
                .orElse(message);
    }
}
