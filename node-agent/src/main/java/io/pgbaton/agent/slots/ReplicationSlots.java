package io.pgbaton.agent.slots;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.LogicalSlot;
import io.pgbaton.agent.decide.PatroniSlots;
import io.pgbaton.agent.decide.PhysicalCopyPlan;
import io.pgbaton.agent.decide.RetentionRules;
import io.pgbaton.agent.decide.SlotPlan;
import io.pgbaton.agent.health.LogicalSlotQuery;
import io.pgbaton.agent.health.ReadinessQuery;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.ServerSettings;
import io.pgbaton.agent.postgres.SessionQuery;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.postgres.StandbyMinimums;
import io.pgbaton.agent.postgres.UnloggedRelations;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Readiness;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.nio.file.Files;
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
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates and drops replication slots to match the view, and tracks how much WAL the slots and the archiver retain
/// (rule R3). It has a dedicated thread, so that no move waits for it.
public final class ReplicationSlots {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicationSlots.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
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
    private Set<String> previouslyUnused = Set.of();
    /// Reused between checks, because a login costs more than the queries.
    private @Nullable Connection session;
    private volatile @Nullable Long archiveReady;
    private volatile @Nullable Readiness readiness;
    private UnloggedRelations unlogged;
    private String lastFailure = "";

    public ReplicationSlots(ServerContext server, DecisionLogState decisions) {
        this.server = server;
        this.decisions = decisions;
        this.unlogged = new UnloggedRelations(server.directory());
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

    public void update() {
        archiveReady = server.directory().archiveReady().orElse(null);
        boolean responding = server.observer().last().state() == ServerState.RUNNING
                && server.observer().last().status() != null;
        if (responding && decisions.isCaughtUp() && !server.state().isDetached()) {
            reconcile();
        } else {
            readiness = null;
            closeSession();
        }
    }

    /// Lends the session for short queries. It keeps working after the agent's role was locked out.
    public synchronized <T> T query(SessionQuery<T> query) throws SQLException {
        if (session != null && !session.isValid(Math.toIntExact(INTERVAL.toSeconds()))) {
            closeSession();
        }
        return query.run(session());
    }

    /// Runs one check without any cached value.
    public synchronized void refresh() {
        archiveReady = server.directory().archiveReady().orElse(null);
        unlogged = new UnloggedRelations(server.directory());
        reconcile();
    }

    /// Runs one check, which also updates [#readiness].
    public synchronized void reconcile() {
        try {
            Connection connection = session();
            Readiness current = ReadinessQuery.run(connection, hostFacts(connection));
            readiness = current;
            server.observer().promotionBlocker(current.promotionBlocker());
            List<SlotPlan.Slot> existing = listSlots(connection);
            ServerStatus status = server.observer().last().status();
            if (server.config().server().replication().slots()) {
                SlotPlan plan =
                        SlotPlan.of(decisions.log().view(), decisions.log().self(), existing);
                executeForEach(connection, plan.create(), CREATE, "Created");
                executeForEach(connection, plan.drop(), DROP, "Dropped");
            } else if (status != null) {
                List<String> obsolete = obsoleteSlots(decisions.log().view(), existing, status.attached());
                executeForEach(connection, obsolete, DROP, "Dropped");
            }
            if (status != null && !server.state().isDetached()) {
                executeForEach(
                        connection,
                        PatroniSlots.obsolete(
                                decisions.log().view(),
                                decisions.log().self(),
                                server.config().server().patroniMembers().keySet(),
                                existing,
                                status.attached()),
                        DROP,
                        "Dropped Patroni's");
            }
            dropSupersededSlots(connection);
            lastFailure = "";
        } catch (SQLException | IOException e) {
            closeSession();
            readiness = null;
            String message = ServerContext.oneLine(e);
            if (!message.equals(lastFailure)) {
                lastFailure = message;
                LOG.warn("Failed to update the replication slots to match the view: {}", message);
            }
        }
    }

    /// A former primary keeps its own failover slots, and PostgreSQL does not synchronize a slot whose name is
    /// taken. An unreachable primary is ignored until the next check.
    private void dropSupersededSlots(Connection connection) throws SQLException, IOException {
        Optional<Conninfo> primary = server.directory().version().synchronizesSlots()
                ? LogicalSlotCopies.steadyPrimary(server, decisions)
                : Optional.empty();
        if (primary.isEmpty()) {
            return;
        }
        List<LogicalSlot> own = LogicalSlotQuery.run(connection, List.of()).stream()
                .filter(slot -> slot.failover() && !slot.synced() && !slot.active())
                .toList();
        if (own.isEmpty()) {
            return;
        }
        try (Connection upstream = Sessions.of(server.config()).open(primary.get(), INTERVAL)) {
            List<String> superseding = LogicalSlotQuery.run(upstream, List.of()).stream()
                    .filter(LogicalSlot::failover)
                    .map(LogicalSlot::name)
                    .toList();
            for (LogicalSlot slot : own) {
                if (superseding.contains(slot.name())) {
                    LogicalSlotCopies.drop(connection, slot);
                    LOG.info(
                            "Dropped logical replication slot {}, so that it is synchronized from the primary",
                            slot.name());
                }
            }
        } catch (SQLException e) {
            LOG.debug("Failed to compare the logical slots with the primary's: {}", ServerContext.oneLine(e));
        }
    }

    private Connection session() throws SQLException {
        Connection current = session;
        if (current == null) {
            current = server.postgres().connect(server.config().timing().hang());
            session = current;
        }
        return current;
    }

    private synchronized void closeSession() {
        Connection current = session;
        session = null;
        if (current != null) {
            try {
                current.close();
            } catch (SQLException _) {
                // The connection is unusable either way.
            }
        }
    }

    /// Returns the settings that a restart changes if they are on the server's command line.
    private List<String> temporaryOptions(Connection connection) throws SQLException {
        return ServerSettings.wasStartedByPatroni(server.directory().path())
                ? ServerSettings.read(connection, server.directory().path()).maskedByPatroni()
                : StandbyMinimums.namesNotIn(server.config().server().ctlOptions());
    }

    private ReadinessQuery.HostFacts hostFacts(Connection connection) throws SQLException {
        return new ReadinessQuery.HostFacts(
                archiveReady,
                server.directory().walBytesFree(),
                server.directory().volumes(server.state().path()),
                server.config().server().replication().slots(),
                LogicalSlotCopies.patterns(server),
                temporaryOptions(connection),
                server.observer().last().runsAs(Role.PRIMARY) ? unlogged.count() : 0,
                Stream.of(server.directory().path(), server.state().path())
                        .filter(path -> !Files.isWritable(path))
                        .toList());
    }

    private List<SlotPlan.Slot> listSlots(Connection connection) throws SQLException {
        List<SlotPlan.Slot> existing = new ArrayList<>();
        Map<String, Long> bytes = new LinkedHashMap<>();
        Map<String, Long> unusedNow = new LinkedHashMap<>();
        List<String> copies =
                PhysicalCopyPlan.wanted(decisions.log().view(), decisions.log().self());
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SHOW)) {
            while (row.next()) {
                String slot = row.getString(1);
                long retainedBytes = Math.max(0, row.getLong(3));
                if (row.getBoolean(4) && !slot.equals(RetentionRules.SLOT)) {
                    existing.add(new SlotPlan.Slot(slot, row.getBoolean(2)));
                    bytes.put(slot, retainedBytes);
                }
                if (row.getBoolean(5)
                        && !SlotPlan.isManaged(slot)
                        && !copies.contains(slot)
                        && (row.getBoolean(4) || !LogicalSlot.isChosen(slot, LogicalSlotCopies.patterns(server)))) {
                    unusedNow.put(slot, retainedBytes);
                }
            }
        }
        retained = Map.copyOf(bytes);
        Set<String> before = previouslyUnused;
        previouslyUnused = Set.copyOf(unusedNow.keySet());
        unusedNow.keySet().retainAll(before);
        unused = Map.copyOf(unusedNow);
        idle = existing.stream()
                .filter(slot -> !slot.active() && !copies.contains(slot.name()))
                .map(SlotPlan.Slot::name)
                .toList();
        return existing;
    }

    private static void executeForEach(Connection connection, List<String> slots, String sql, String verb)
            throws SQLException {
        for (String slot : slots) {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                statement.setString(1, slot);
                statement.execute();
                LOG.info("{} replication slot {}", verb, slot);
            }
        }
    }

    /// Finds the slots that are left over after `use_replication_slots` was disabled. They would retain WAL until
    /// the disk is full.
    ///
    /// Returns the inactive slots of members that stream from this server without them. The slot of a disconnected
    /// member is kept, because that member may still be configured to use it. `attached` has the entries
    /// `application_name:state`.
    private static List<String> obsoleteSlots(ClusterView view, List<SlotPlan.Slot> existing, List<String> attached) {
        return view.members().stream()
                .filter(member -> attached.contains(member.profile().name() + ":streaming"))
                .map(member -> SlotPlan.nameFor(member.node()))
                .filter(name -> existing.contains(new SlotPlan.Slot(name, false)))
                .toList();
    }
}
