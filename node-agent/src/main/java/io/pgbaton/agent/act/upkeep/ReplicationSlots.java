package io.pgbaton.agent.act.upkeep;

import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.plan.SlotPlan;
import io.pgbaton.agent.postgres.status.ReadinessQuery;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.ServerState;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates and drops replication slots to match the view, and tracks how much WAL the slots and the archiver retain
/// (rule R3). It has a dedicated thread, so that no move waits for it.
public final class ReplicationSlots implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicationSlots.class);
    private static final Duration EVERY = Duration.ofSeconds(5);
    private static final String CREATE = "SELECT pg_catalog.pg_create_physical_replication_slot(?, true)";
    private static final String DROP = "SELECT pg_catalog.pg_drop_replication_slot(?)";
    private static final String SHOW = """
            SELECT slot_name, active,
                   coalesce(pg_catalog.pg_wal_lsn_diff(
                                CASE WHEN pg_catalog.pg_is_in_recovery() THEN pg_catalog.pg_last_wal_replay_lsn()
                                     ELSE pg_catalog.pg_current_wal_lsn() END, restart_lsn), 0)::bigint,
                   slot_type = 'physical',
                   pg_catalog.pg_is_in_recovery() AND NOT active AND NOT temporary AND restart_lsn IS NOT NULL
                       AND coalesce(pg_catalog.to_jsonb(s) ->> 'synced', 'false') = 'false'
              FROM pg_catalog.pg_replication_slots AS s ORDER BY 1
            """;

    private final ServerContext server;
    private final DecisionLogState decisions;
    private volatile Map<String, Long> retained = Map.of();
    private volatile List<String> idle = List.of();
    private volatile Map<String, Long> unused = Map.of();
    private Set<String> seenUnused = Set.of();
    /// Reused between checks, because a login costs more than the queries.
    private @Nullable Connection session;
    private volatile @Nullable Long archiveReady;
    private volatile @Nullable Readiness readiness;
    private String failure = "";

    public ReplicationSlots(ServerContext server, DecisionLogState decisions) {
        this.server = server;
        this.decisions = decisions;
    }

    /// Returns the bytes of WAL that each physical slot retained at the last check.
    public Map<String, Long> retained() {
        return retained;
    }

    /// Returns the physical slots that are inactive.
    public List<String> idle() {
        return idle;
    }

    /// On a standby, returns the bytes of WAL retained by each slot that pgbaton does not manage and that was
    /// inactive in two consecutive checks. This includes logical slots. Most are left over from when the node was
    /// primary.
    public Map<String, Long> unused() {
        return unused;
    }

    /// Returns how many segments were waiting to be archived at the last check, or null if unknown.
    public @Nullable Long archiveReady() {
        return archiveReady;
    }

    /// Returns how ready the server is to change roles, or null while it does not respond.
    public @Nullable Readiness readiness() {
        return readiness;
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            archiveReady = server.directory().archiveReady().orElse(null);
            boolean answers = server.observer().last().state() == ServerState.RUNNING
                    && server.observer().last().status() != null;
            if (answers && decisions.isCaughtUp()) {
                look();
            } else {
                readiness = null;
                drop();
            }
            Pause.millis(EVERY.toMillis());
        }
    }

    private void look() {
        try {
            Connection connection = session();
            readiness = ReadinessQuery.ask(connection, beside());
            List<SlotPlan.Slot> there = show(connection);
            if (server.config().server().replication().slots()) {
                SlotPlan plan =
                        SlotPlan.of(decisions.log().view(), decisions.log().me(), there);
                each(connection, plan.create(), CREATE, "Created");
                each(connection, plan.drop(), DROP, "Dropped");
            }
            failure = "";
        } catch (SQLException e) {
            drop();
            readiness = null;
            String why = ServerContext.oneLine(e);
            if (!why.equals(failure)) {
                failure = why;
                LOG.warn("Failed to update the replication slots to match the view: {}", why);
            }
        }
    }

    private Connection session() throws SQLException {
        Connection kept = session;
        if (kept == null) {
            kept = server.postgres().connect(server.config().timing().hang());
            session = kept;
        }
        return kept;
    }

    private void drop() {
        Connection kept = session;
        session = null;
        if (kept != null) {
            try {
                kept.close();
            } catch (SQLException _) {
                // The connection is unusable either way.
            }
        }
    }

    private ReadinessQuery.Beside beside() {
        return new ReadinessQuery.Beside(
                archiveReady,
                server.directory().walBytesFree(),
                server.directory().volumes(),
                server.config().server().replication().slots());
    }

    private List<SlotPlan.Slot> show(Connection connection) throws SQLException {
        List<SlotPlan.Slot> there = new ArrayList<>();
        Map<String, Long> bytes = new LinkedHashMap<>();
        Map<String, Long> nobodys = new LinkedHashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SHOW)) {
            while (row.next()) {
                String slot = row.getString(1);
                long held = Math.max(0, row.getLong(3));
                if (row.getBoolean(4)) {
                    there.add(new SlotPlan.Slot(slot, row.getBoolean(2)));
                    bytes.put(slot, held);
                }
                if (row.getBoolean(5) && !SlotPlan.isOurs(slot)) {
                    nobodys.put(slot, held);
                }
            }
        }
        retained = Map.copyOf(bytes);
        Set<String> before = seenUnused;
        seenUnused = Set.copyOf(nobodys.keySet());
        nobodys.keySet().retainAll(before);
        unused = Map.copyOf(nobodys);
        idle = there.stream()
                .filter(slot -> !slot.active())
                .map(SlotPlan.Slot::name)
                .toList();
        return there;
    }

    private static void each(Connection connection, List<String> slots, String sql, String done) throws SQLException {
        for (String slot : slots) {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                statement.setString(1, slot);
                statement.execute();
                LOG.info("{} replication slot {}", done, slot);
            }
        }
    }
}
