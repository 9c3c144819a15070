package io.pgbaton.agent.slots;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.Assignment;
import io.pgbaton.agent.decide.LogicalSlot;
import io.pgbaton.agent.decide.SlotCopyStep;
import io.pgbaton.agent.health.LogicalSlotQuery;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.KeptSession;
import io.pgbaton.agent.postgres.LocalSessions;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.agent.postgres.SessionSupplier;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.PostgresVersion;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps copies of the primary's `failover_slots` on a PostgreSQL 16 standby, by executing [SlotCopyStep]s. Creating
/// a slot can block, because it waits for the primary.
public final class LogicalSlotCopies {

    private static final Logger LOG = LoggerFactory.getLogger(LogicalSlotCopies.class);
    private static final long INTERVAL_MILLIS = 1_000;
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);
    private static final long RETRY_NANOS = Duration.ofSeconds(10).toNanos();

    /// A new slot waits until every transaction that is open on the primary has ended.
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(2);

    private final ServerContext server;
    private final Sessions sessions;

    /// A slot can be changed only from its own database, and a temporary slot lasts as long as its session.
    private final Map<Conninfo, KeptSession> connections = new HashMap<>();

    private final Set<String> verified = new HashSet<>();
    private final Map<String, Long> failedAt = new HashMap<>();
    private final LogThrottle warnings = new LogThrottle();

    public LogicalSlotCopies(ServerContext server) {
        this.server = server;
        this.sessions = Sessions.of(server.config());
    }

    /// Returns the patterns of the slots that the agent copies. Other versions cannot do that or do it themselves.
    public static List<String> patterns(ServerContext server) {
        PostgresVersion version = server.directory().version();
        return version.decodesOnStandby() && !version.synchronizesSlots()
                ? server.replication().failoverSlots()
                : List.of();
    }

    public void update() throws SQLException, IOException {
        try {
            synchronize();
        } catch (SQLException | IOException e) {
            closeAll();
            throw e;
        }
    }

    private void warn(String failure) {
        if (warnings.isDue(failure)) {
            LOG.warn("Failed to copy the primary's logical replication slots: {}", failure);
        }
    }

    private void synchronize() throws SQLException, IOException {
        Observation observation = server.observer().last();
        ServerStatus status = observation.status();
        Lsn replayed = status == null ? null : status.wal().replayed();
        Optional<Conninfo> source = steadyPrimary(server);
        List<String> patterns = patterns(server);
        if (replayed == null || source.isEmpty() || patterns.isEmpty()) {
            closeAll();
            return;
        }
        Connection local = local(server.config().node().conninfo());
        if (!Jdbc.setting(local, "hot_standby_feedback").equals("on")) {
            warn("hot_standby_feedback is off, so the primary would invalidate the copies");
            return;
        }
        Connection primary = connection(source.get(), () -> sessions.open(source.get(), QUERY_TIMEOUT));
        // Copies are dropped if the primary lacks the slot, so the list must not come from a demoted server.
        List<LogicalSlot> wanted = LogicalSlotQuery.run(primary, patterns);
        if (!Jdbc.setting(primary, "in_hot_standby").equals("off")) {
            return;
        }
        List<LogicalSlot> existing = LogicalSlotQuery.run(local, patterns);
        verified.retainAll(existing.stream().map(LogicalSlot::name).toList());
        failedAt.values().removeIf(time -> System.nanoTime() - time > RETRY_NANOS);
        for (SlotCopyStep step : SlotCopyStep.plan(wanted, existing, replayed, verified)) {
            String name = step.slot().name();
            try {
                if (!failedAt.containsKey(name) && steadyPrimary(server).equals(source)) {
                    execute(step, source.get());
                }
            } catch (SQLException e) {
                close(sessionOf(step));
                failedAt.put(name, System.nanoTime());
                warn(name + ": " + ServerContext.oneLine(e));
            }
        }
    }

    /// Returns the primary's connection string, if this node is streaming and no change of primary is in progress.
    static Optional<Conninfo> steadyPrimary(ServerContext server) throws IOException {
        Assignment assignment = server.assignment();
        Optional<NodeId> primary = assignment.view().primary().filter(node -> !node.equals(assignment.self()));
        return primary.isPresent()
                        && assignment.isSteady()
                        && server.observer().last().streams()
                ? Optional.of(server.streaming().conninfoOf(assignment.view(), primary.get()))
                : Optional.empty();
    }

    /// Returns the failover slots that a former primary has kept. PostgreSQL 17 does not synchronize a slot whose name
    /// is taken.
    static List<String> superseded(ServerContext server, KeptSession local, Conninfo primary) throws SQLException {
        List<String> own = server.directory().version().synchronizesSlots()
                ? local.query(connection -> failoverSlots(connection, slot -> !slot.synced()))
                : List.of();
        if (own.isEmpty()) {
            return own;
        }
        try (Connection upstream = Sessions.of(server.config()).open(primary, QUERY_TIMEOUT)) {
            return failoverSlots(upstream, slot -> own.contains(slot.name()));
        }
    }

    private static List<String> failoverSlots(Connection connection, Predicate<LogicalSlot> test) throws SQLException {
        return LogicalSlotQuery.run(connection, List.of()).stream()
                .filter(slot -> slot.failover() && test.test(slot))
                .map(LogicalSlot::name)
                .toList();
    }

    private void execute(SlotCopyStep step, Conninfo primary) throws SQLException {
        LogicalSlot slot = step.slot();
        Connection connection = local(sessionOf(step));
        switch (step) {
            case SlotCopyStep.Stage _ -> stage(connection, slot, primary);
            case SlotCopyStep.Publish(LogicalSlot _, String name) -> {
                call(connection, "pg_copy_logical_replication_slot(?::name, ?::name, false)", slot.name(), name);
                verified.add(name);
                drop(connection, slot);
                close(sessionOf(step));
                LOG.info("Logical replication slot {} is ready for a failover", name);
            }
            case SlotCopyStep.Advance(LogicalSlot _, Lsn to) -> {
                call(connection, "pg_replication_slot_advance(?::name, ?::pg_lsn)", slot.name(), to.toString());
                verified.add(slot.name());
            }
            case SlotCopyStep.Drop _ -> {
                drop(connection, slot);
                close(sessionOf(step));
                LOG.info("Dropped the outdated copy {} of a logical replication slot", slot.name());
            }
        }
    }

    /// Each staged slot has a dedicated session, because an error drops all temporary slots of its session.
    private Conninfo sessionOf(SlotCopyStep step) {
        LogicalSlot slot = step.slot();
        Conninfo shared = server.config().node().conninfo().with("dbname", slot.database());
        if (step instanceof SlotCopyStep.Stage) {
            return shared.with("application_name", SlotCopyStep.stagingName(slot.name()));
        }
        return slot.isStaged() ? shared.with("application_name", slot.name()) : shared;
    }

    private void stage(Connection connection, LogicalSlot slot, Conninfo primary) throws SQLException {
        Thread snapshots = Thread.ofVirtual().start(() -> requestSnapshots(primary));
        try {
            call(
                    connection,
                    "pg_create_logical_replication_slot(?::name, ?::name, true)",
                    SlotCopyStep.stagingName(slot.name()),
                    slot.plugin());
        } finally {
            snapshots.interrupt();
        }
    }

    /// A new slot needs a snapshot in the WAL. Without the privilege to request one, the primary writes it within
    /// 15 s.
    private void requestSnapshots(Conninfo primary) {
        try (Connection connection = sessions.open(primary, QUERY_TIMEOUT)) {
            while (!Thread.currentThread().isInterrupted()) {
                call(connection, "pg_log_standby_snapshot()");
                Pause.millis(INTERVAL_MILLIS / 2);
            }
        } catch (SQLException e) {
            LOG.debug("Failed to request a snapshot from the primary: {}", ServerContext.oneLine(e));
        }
    }

    private static void drop(Connection connection, LogicalSlot slot) throws SQLException {
        call(connection, "pg_drop_replication_slot(?::name)", slot.name());
    }

    private static void call(Connection connection, String function, String... arguments) throws SQLException {
        Jdbc.column(connection, "SELECT pg_catalog." + function, arguments);
    }

    private Connection local(Conninfo conninfo) throws SQLException {
        return connection(conninfo, () -> {
            Connection connection = new LocalSessions(conninfo, new ServerProcesses(server.directory()), sessions)
                    .connect(STEP_TIMEOUT.plus(QUERY_TIMEOUT));
            call(connection, "set_config('statement_timeout', ?, false)", Long.toString(STEP_TIMEOUT.toMillis()));
            return connection;
        });
    }

    private Connection connection(Conninfo key, SessionSupplier opener) throws SQLException {
        return connections.computeIfAbsent(key, _ -> new KeptSession(opener)).get();
    }

    private void closeAll() {
        List.copyOf(connections.keySet()).forEach(this::close);
    }

    private void close(Conninfo key) {
        Optional.ofNullable(connections.remove(key)).ifPresent(KeptSession::close);
    }
}
