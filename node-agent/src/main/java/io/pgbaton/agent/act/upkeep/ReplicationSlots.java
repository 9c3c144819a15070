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

/// Keeps the replication slots as the view says, and knows what holds log back (rule R3): each of them, and the
/// archive. On a thread of its own: no move waits for it.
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
    /// Kept from look to look: a login costs more than all that is asked.
    private @Nullable Connection session;
    private volatile @Nullable Long archiveReady;
    private volatile @Nullable Readiness readiness;
    private String failure = "";

    public ReplicationSlots(ServerContext server, DecisionLogState decisions) {
        this.server = server;
        this.decisions = decisions;
    }

    /// Bytes of log that each physical slot holds back, as last seen.
    public Map<String, Long> retained() {
        return retained;
    }

    /// Of these, those that nobody uses.
    public List<String> idle() {
        return idle;
    }

    /// On a standby, bytes of log that each slot holds back which is not pgbaton's and which nobody used at two looks
    /// in turn, logical ones among them: most stayed behind when it was primary.
    public Map<String, Long> unused() {
        return unused;
    }

    /// How many segments waited to be archived when this looked last; null when that could not be seen.
    public @Nullable Long archiveReady() {
        return archiveReady;
    }

    /// How ready the server is to change its role; null while it does not say.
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
                each(connection, plan.create(), CREATE, "created");
                each(connection, plan.drop(), DROP, "dropped");
            }
            failure = "";
        } catch (SQLException e) {
            drop();
            readiness = null;
            String why = ServerContext.oneLine(e);
            if (!why.equals(failure)) {
                failure = why;
                LOG.warn("the replication slots cannot be kept as the view says: {}", why);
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
                // it is gone either way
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
                LOG.info("replication slot {} {}", slot, done);
            }
        }
    }
}
