package io.pgbaton.agent.slots;

import io.pgbaton.agent.decide.Assignment;
import io.pgbaton.agent.decide.RetentionRules;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.KeptSession;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.ServerState;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Retains the WAL that absent or lagging standbys need, as [RetentionRules] specifies (rule R3). The slot is
/// temporary, so it cannot outlive the agent that limits its size.
final class WalRetention {
    private static final Logger LOG = LoggerFactory.getLogger(WalRetention.class);
    private static final String SLOT = RetentionRules.SLOT;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    /// A server is busy for `BUSY_NANOS` each time that it has written this much WAL.
    private static final long BUSY_BYTES = 64L << 20;

    private static final long BUSY_NANOS = Duration.ofMinutes(5).toNanos();

    private static final String ENABLED =
            "(SELECT setting <> '0' OR source = 'default' FROM pg_catalog.pg_settings WHERE name = 'wal_keep_size')";

    /// Leaves the given number of slots free.
    private static final String CREATE = """
            SELECT pg_catalog.pg_create_physical_replication_slot(?, true, true)
             WHERE %s AND pg_catalog.current_setting('max_replication_slots')::int
                          - (SELECT pg_catalog.count(*) FROM pg_catalog.pg_replication_slots) > ?::int
            """.formatted(ENABLED);

    private static final String SHOW = """
            SELECT restart_lsn::text,
                   CASE WHEN pg_catalog.pg_is_in_recovery() THEN pg_catalog.pg_last_wal_replay_lsn()
                        ELSE pg_catalog.pg_current_wal_flush_lsn() END::text,
                   pg_catalog.pg_size_bytes(pg_catalog.current_setting('max_slot_wal_keep_size'))
              FROM pg_catalog.pg_replication_slots WHERE slot_name = ? AND restart_lsn IS NOT NULL AND %s
            """.formatted(ENABLED);

    private static final String FLUSHED = """
            SELECT application_name, pg_catalog.min(flush_lsn)::text FROM pg_catalog.pg_stat_replication
             WHERE flush_lsn IS NOT NULL GROUP BY 1
            """;

    private static final String ADVANCE = "SELECT pg_catalog.pg_replication_slot_advance(?, ?::pg_catalog.pg_lsn)";

    private final ServerContext server;
    /// An error drops the temporary slots of a session, so this one is not shared.
    private final KeptSession session;
    private @Nullable Lsn busyMark;
    private long busyUntil = System.nanoTime();
    private long dueAt = System.nanoTime();
    private long version;
    private boolean limitReported;

    WalRetention(ServerContext server) {
        this.server = server;
        this.session = new KeptSession(() -> server.postgres().connect(TIMEOUT));
    }

    /// Holds the slot while it is needed. A server that does not respond keeps it.
    void update() throws SQLException {
        Assignment assignment = server.assignment();
        ClusterView view = assignment.view();
        ServerStatus status = server.observer().last().status();
        boolean permanent = server.replication().slots();
        boolean needed = assignment.hasPrimary()
                && (status == null
                        ? session.isOpen()
                        : RetentionRules.isNeeded(
                                view, assignment.self(), status.attached(), !permanent && isBusy(status)));
        if (!needed) {
            limitReported = false;
            session.close();
        } else if (view.version() != version || System.nanoTime() - dueAt >= 0) {
            version = view.version();
            // Permanent slots take over after a promotion.
            boolean applies = !permanent || RetentionRules.isCandidate(view, assignment.self());
            if (session.isOpen() || (applies && server.statusUnder(assignment).isPresent())) {
                hold(assignment);
            }
        }
    }

    private boolean isBusy(ServerStatus status) {
        Lsn position = status.wal().flushed();
        if (busyMark == null) {
            busyMark = position;
        } else if (position != null && Math.abs(position.bytes() - busyMark.bytes()) >= BUSY_BYTES) {
            busyMark = position;
            busyUntil = System.nanoTime() + BUSY_NANOS;
        }
        return System.nanoTime() - busyUntil < 0;
    }

    private void hold(Assignment assignment) throws SQLException {
        boolean held = false;
        try {
            // Each other member may need a slot for streaming or for a base backup.
            String spare = Integer.toString(assignment.view().members().size() - 1);
            if (session.isOpen()) {
                // There is no row if the slot was invalidated or retention is disabled.
                held = !Jdbc.rows(session.get(), SHOW, row -> advance(assignment, row), SLOT)
                        .isEmpty();
            } else {
                held = !Jdbc.column(session.get(), CREATE, SLOT, spare).isEmpty();
            }
        } catch (SQLException e) {
            if (server.observer().last().state() == ServerState.RUNNING) {
                throw e;
            }
        } finally {
            dueAt = System.nanoTime() + (held ? INTERVAL : RETRY_DELAY).toNanos();
            if (!held) {
                session.close();
            }
        }
    }

    /// Advances the slot that `row` shows, and returns its new position.
    private Lsn advance(Assignment assignment, ResultSet row) throws SQLException {
        Lsn from = Lsn.parse(row.getString(1));
        Lsn end = Lsn.parse(row.getString(2));
        long free = server.directory().walBytesFree();
        // Unknown free space must not lift the limit.
        long limit = RetentionRules.limit(end.bytesAheadOf(from), free == Long.MAX_VALUE ? 0 : free, row.getLong(3));
        List<String> downstream = RetentionRules.isCandidate(assignment.view(), assignment.self())
                ? List.of()
                : RetentionRules.downstream(assignment.view(), assignment.self());
        Map<String, Lsn> flushed = new HashMap<>();
        Jdbc.pairs(session.get(), FLUSHED).forEach((name, position) -> flushed.put(name, Lsn.parse(position)));
        Lsn next = RetentionRules.advance(from, end, limit, downstream, flushed);
        if (end.bytesAheadOf(next) >= limit && !limitReported) {
            limitReported = true;
            LOG.warn("The WAL retained for absent or lagging standbys has reached a quarter of the free disk space or"
                    + " max_slot_wal_keep_size. Releasing the oldest WAL; those standbys may need a new clone.");
        }
        if (!next.equals(from)) {
            Jdbc.column(session.get(), ADVANCE, SLOT, next.toString());
        }
        return next;
    }
}
