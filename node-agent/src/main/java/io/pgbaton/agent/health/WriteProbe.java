package io.pgbaton.agent.health;

import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.SessionFailure;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.sql.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks once per second that a primary can commit. A server with stalled storage can answer queries from memory
/// indefinitely, so only a write detects the stall. It can block for the whole write timeout.
///
/// A healthy server receives no writes from this probe, because a commit consumes a transaction ID, causes
/// checkpoints and archiving, and appears in logical decoding. The probe commits only if the server has flushed no
/// WAL since the last check, and either a process is waiting for WAL or the [DiskProbe] fails. Only that commit
/// can show a stall.
public final class WriteProbe {

    private static final Logger LOG = LoggerFactory.getLogger(WriteProbe.class);
    private static final long INTERVAL_MILLIS = 1_000;
    private static final long REPORT_AFTER_NANOS = 10_000_000_000L;

    /// A transactional message forces a WAL flush at commit; its content is unused. As in all agent sessions, the
    /// commit is local, so that a missing synchronous standby does not look like a stalled disk.
    private static final String WRITE = "SELECT pg_catalog.pg_logical_emit_message(true, 'pgbaton', '')";

    private static final String CANCELLED = "57014";

    private final Postgres postgres;
    private final Observer observer;
    private final Supplier<Duration> timeouts;
    private Duration timeout;
    private final DiskProbe disk;
    private @Nullable Connection connection;
    private @Nullable Lsn flushed;
    private volatile boolean stalled;
    private volatile @Nullable Long writtenAt;
    private volatile @Nullable Refused refused;
    private volatile Readiness.@Nullable Unconfirmed unconfirmed;
    private volatile long unconfirmedSince;

    public WriteProbe(Postgres postgres, Observer observer, Path walDirectory, Supplier<Duration> timeouts) {
        this.postgres = postgres;
        this.observer = observer;
        this.timeouts = timeouts;
        this.timeout = timeouts.get();
        this.disk = new DiskProbe(walDirectory, Duration.ofMillis(INTERVAL_MILLIS));
    }

    /// An error that the server returned for the write.
    public record Refused(String sqlState, String reason) {}

    /// Whether a write timed out and none has succeeded since.
    public boolean isStalled() {
        return stalled;
    }

    /// Whether the server was found able to commit within `period` plus one probe interval.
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

    public void schedule(Scheduler scheduler) {
        scheduler.watch(INTERVAL_MILLIS, "check that the primary can commit", this::probe);
    }

    void probe() {
        Observation observation = observer.last();
        boolean alive = observation.state() == ServerState.RUNNING || observation.state() == ServerState.HUNG;
        if (alive && observation.role() == Role.PRIMARY) {
            check();
        } else {
            close();
            flushed = null;
            stalled = false;
            refused = null;
            unconfirmed = null;
        }
    }

    private void check() {
        if (!timeout.equals(timeouts.get())) {
            timeout = timeouts.get();
            close();
        }
        Connection open = connection;
        try {
            if (open == null) {
                // A slow connection attempt does not count as a slow write.
                open = postgres.connect(timeout);
                connection = open;
                StatusProbe.setStatementTimeout(INTERVAL_MILLIS, open);
            }
            if (needsCommit(open)) {
                Sql.execute(open, WRITE);
            }
            writtenAt = System.nanoTime();
            stalled = false;
            refused = null;
        } catch (SQLException e) {
            if (!StatusProbe.survives(open, e)) {
                close();
            }
            // The observer handles broken connections and a server without free connection slots.
            boolean timedOut = open != null && SessionFailure.of(e) == SessionFailure.TIMED_OUT;
            if (timedOut && !stalled) {
                stalled = true;
                LOG.error("The write probe did not complete within the write timeout of {} ms", timeout.toMillis());
            }
            refused = isRefusal(e) ? refusal(e) : null;
        }
    }

    private boolean needsCommit(Connection open) throws SQLException {
        CommitActivity activity;
        try {
            activity = CommitActivity.query(open);
        } catch (SQLException e) {
            // Whatever blocks this query may not block commits.
            if (CANCELLED.equals(SessionFailure.sqlState(e))) {
                return true;
            }
            throw e;
        }
        trackUnconfirmed(activity.unconfirmed());
        boolean advanced = flushed != null && !flushed.equals(activity.flushed());
        flushed = activity.flushed();
        return stalled || (!advanced && (activity.waitingForWal() || !disk.isWritable()));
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

    private void close() {
        Sessions.discard(connection);
        connection = null;
    }
}
