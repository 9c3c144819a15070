package io.pgbaton.agent.slots;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.decide.RetentionRules;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.ServerState;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Retains the WAL that absent or lagging standbys need, as [RetentionRules] specifies (rule R3). The slot is
/// temporary, so it cannot outlive the agent that limits its size.
public final class WalRetention {
    private static final Logger LOG = LoggerFactory.getLogger(WalRetention.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long INTERVAL_MILLIS = 1_000;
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
                          - (SELECT pg_catalog.count(*) FROM pg_catalog.pg_replication_slots) > ?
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
    private final DecisionLogState decisions;
    private final NodeId self;
    private @Nullable Thread holder;
    private @Nullable Lsn busyMark;
    private long busyUntil = System.nanoTime();
    private String lastWarning = "";

    public WalRetention(ServerContext server, DecisionLogState decisions) {
        this.server = server;
        this.decisions = decisions;
        this.self = server.config().node().id();
    }

    /// Starts a thread that holds the slot while it is needed. Does not block.
    public void maintain() {
        // Permanent slots take over after a promotion.
        boolean applies = !usesPermanentSlots() || RetentionRules.isCandidate(view(), self);
        if (applies
                && (holder == null || !holder.isAlive())
                && decisions.isCaughtUp()
                && isNeeded().orElse(false)) {
            holder = Thread.ofPlatform().daemon().name("wal-retention").start(this::hold);
        }
    }

    /// Returns empty while the server does not respond.
    private Optional<Boolean> isNeeded() {
        return Optional.ofNullable(server.observer().last().status())
                .map(status -> RetentionRules.isNeeded(
                        view(), self, status.attached(), !usesPermanentSlots() && isBusy(status)));
    }

    private synchronized boolean isBusy(ServerStatus status) {
        Lsn position = status.wal().flushed();
        if (busyMark == null) {
            busyMark = position;
        } else if (position != null && Math.abs(position.bytes() - busyMark.bytes()) >= BUSY_BYTES) {
            busyMark = position;
            busyUntil = System.nanoTime() + BUSY_NANOS;
        }
        return System.nanoTime() - busyUntil < 0;
    }

    private void hold() {
        long version = view().version();
        try (Connection connection = server.postgres().connect(TIMEOUT)) {
            boolean held = create(connection);
            while (held) {
                Pause.millis(INTERVAL_MILLIS);
                if (!isNeeded().orElse(true) || server.state().isDetached()) {
                    lastWarning = "";
                    return;
                }
                held = advance(connection);
            }
        } catch (SQLException e) {
            if (server.observer().last().state() == ServerState.RUNNING) {
                warn("Failed to retain WAL for the standbys: " + ServerContext.oneLine(e));
            }
        }
        boolean _ = Pause.until(() -> view().version() != version, RETRY_DELAY, 50);
    }

    private boolean create(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(CREATE)) {
            statement.setString(1, RetentionRules.SLOT);
            // Each other member may need a slot for streaming or for a base backup.
            statement.setInt(2, view().members().size() - 1);
            try (ResultSet row = statement.executeQuery()) {
                return row.next();
            }
        }
    }

    /// Returns false if the slot was invalidated or retention was disabled.
    private boolean advance(Connection connection) throws SQLException {
        try (PreparedStatement show = connection.prepareStatement(SHOW);
                PreparedStatement advance = connection.prepareStatement(ADVANCE)) {
            show.setString(1, RetentionRules.SLOT);
            try (ResultSet row = show.executeQuery()) {
                if (!row.next()) {
                    return false;
                }
                Lsn from = Lsn.parse(row.getString(1));
                Lsn next = nextPosition(from, Lsn.parse(row.getString(2)), row.getLong(3), flushed(connection));
                if (!next.equals(from)) {
                    advance.setString(1, RetentionRules.SLOT);
                    advance.setString(2, next.toString());
                    advance.execute();
                }
                return true;
            }
        }
    }

    private Lsn nextPosition(Lsn from, Lsn end, long configuredLimit, Map<String, Lsn> flushed) {
        long free = server.directory().walBytesFree();
        // Unknown free space must not lift the limit.
        long limit = RetentionRules.limit(end.bytesAheadOf(from), free == Long.MAX_VALUE ? 0 : free, configuredLimit);
        List<String> downstream =
                RetentionRules.isCandidate(view(), self) ? List.of() : RetentionRules.downstream(view(), self);
        Lsn next = RetentionRules.advance(from, end, limit, downstream, flushed);
        if (end.bytesAheadOf(next) >= limit) {
            warn("The WAL retained for absent or lagging standbys has reached a quarter of the free disk space or"
                    + " max_slot_wal_keep_size. Releasing the oldest WAL; those standbys may need a new clone.");
        }
        return next;
    }

    private static Map<String, Lsn> flushed(Connection connection) throws SQLException {
        Map<String, Lsn> flushed = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(FLUSHED)) {
            while (rows.next()) {
                flushed.put(rows.getString(1), Lsn.parse(rows.getString(2)));
            }
        }
        return flushed;
    }

    private void warn(String message) {
        if (!message.equals(lastWarning)) {
            lastWarning = message;
            LOG.warn("{}", message);
        }
    }

    private boolean usesPermanentSlots() {
        return server.config().server().replication().slots();
    }

    private ClusterView view() {
        return decisions.log().view();
    }
}
