package io.pgbaton.agent.health;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.SessionFailure;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Commits a few bytes on a primary once per second. A server with stalled storage can answer queries from memory
/// indefinitely, so only a write detects the stall. Runs on its own thread, because it can block for the whole
/// write timeout.
public final class WriteProbe implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(WriteProbe.class);
    private static final long INTERVAL_MILLIS = 1_000;
    private static final long REPORT_AFTER_NANOS = 10_000_000_000L;

    /// A transactional message forces a WAL flush at commit; its content is unused. As in all agent sessions, the
    /// commit is local, so that a missing synchronous standby does not look like a stalled disk.
    private static final String WRITE = "SELECT pg_catalog.pg_logical_emit_message(true, 'pgbaton', '')";

    private static final String CANCELLED = "57014";

    private final Postgres postgres;
    private final Observer observer;
    private final Duration timeout;
    private @Nullable Connection connection;
    private volatile boolean stalled;
    private volatile @Nullable Long writtenAt;
    private volatile @Nullable Refused refused;
    private volatile Readiness.@Nullable Unconfirmed unconfirmed;
    private volatile long unconfirmedSince;

    public WriteProbe(Postgres postgres, Observer observer, Duration timeout) {
        this.postgres = postgres;
        this.observer = observer;
        this.timeout = timeout;
    }

    /// An error that the server returned for the write.
    public record Refused(String sqlState, String reason) {}

    /// Whether a write timed out and none has succeeded since.
    public boolean isStalled() {
        return stalled;
    }

    /// Whether a write succeeded within `period` plus one probe interval.
    boolean hasWrittenWithin(Duration period) {
        Long at = writtenAt;
        return at != null
                && System.nanoTime() - at < period.plusMillis(INTERVAL_MILLIS).toNanos();
    }

    public Optional<Refused> refused() {
        return Optional.ofNullable(refused);
    }

    /// Returns the shortfall if commits have been waiting for missing synchronous standbys for some time.
    public Optional<Readiness.Unconfirmed> unconfirmed() {
        boolean persistent = System.nanoTime() - unconfirmedSince >= REPORT_AFTER_NANOS;
        return persistent ? Optional.ofNullable(unconfirmed) : Optional.empty();
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            probe();
            Pause.millis(INTERVAL_MILLIS);
        }
        close();
    }

    void probe() {
        Observation observation = observer.last();
        boolean alive = observation.state() == ServerState.RUNNING || observation.state() == ServerState.HUNG;
        if (alive && observation.role() == Role.PRIMARY) {
            write();
        } else {
            close();
            stalled = false;
            refused = null;
            unconfirmed = null;
        }
    }

    private void write() {
        Connection open = connection;
        try {
            if (open == null) {
                // A slow connection attempt does not count as a slow write.
                open = postgres.connect(timeout);
                connection = open;
                StatusProbe.setStatementTimeout(INTERVAL_MILLIS, open);
            }
            try (Statement statement = open.createStatement()) {
                statement.execute(WRITE);
            }
            writtenAt = System.nanoTime();
            stalled = false;
            refused = null;
            trackUnconfirmed(queryUnconfirmed(open));
        } catch (SQLException e) {
            closeUnlessUsable(e);
            // The observer handles broken connections and a server without free connection slots.
            boolean timedOut = open != null && SessionFailure.of(e) == SessionFailure.TIMED_OUT;
            if (timedOut && !stalled) {
                stalled = true;
                LOG.error("A test commit did not complete within the write timeout of {} ms", timeout.toMillis());
            }
            refused = isRefusal(e) ? refusal(e) : null;
        }
    }

    /// Keeps the previous result if the query is canceled, because whatever blocks it does not block writes.
    private Readiness.@Nullable Unconfirmed queryUnconfirmed(Connection open) throws SQLException {
        try {
            return SynchronousCommitState.unconfirmed(open).orElse(null);
        } catch (SQLException e) {
            if (CANCELLED.equals(SessionFailure.sqlState(e))) {
                return unconfirmed;
            }
            throw e;
        }
    }

    /// Tracks the duration of a shortfall. A standby that quickly reconnects or leaves the set is not reported.
    private void trackUnconfirmed(Readiness.@Nullable Unconfirmed found) {
        if (found == null || unconfirmed == null) {
            unconfirmedSince = System.nanoTime();
        }
        unconfirmed = found;
    }

    /// Matches a read-only transaction (25006), a full disk (53100) and system errors (class 58).
    private static boolean isRefusal(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        return state.equals("25006") || state.equals("53100") || state.startsWith("58");
    }

    private static Refused refusal(SQLException e) {
        return new Refused(
                String.valueOf(e.getSQLState()),
                String.valueOf(e.getMessage()).lines().findFirst().orElse("no reason given"));
    }

    private void closeUnlessUsable(SQLException e) {
        Connection open = connection;
        try {
            if (open != null && StatusProbe.survives(open, e)) {
                return;
            }
        } catch (SQLException broken) {
            // The connection has closed in the meantime.
        }
        close();
    }

    private void close() {
        Connection open = connection;
        connection = null;
        if (open != null) {
            try {
                open.close();
            } catch (SQLException e) {
                // The connection is unusable either way.
            }
        }
    }
}
