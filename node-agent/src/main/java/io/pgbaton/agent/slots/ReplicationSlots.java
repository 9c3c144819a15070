package io.pgbaton.agent.slots;

import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.Assignment;
import io.pgbaton.agent.decide.LogicalSlot;
import io.pgbaton.agent.decide.PatroniSlots;
import io.pgbaton.agent.decide.PhysicalCopyPlan;
import io.pgbaton.agent.decide.SlotPlan;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.KeptSession;
import io.pgbaton.agent.postgres.RemoteSession;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the server's replication slots with the [SlotPlan] and repairs the difference, in every mode (rule R3).
public final class ReplicationSlots {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicationSlots.class);
    private static final long INTERVAL_MILLIS = 5_000;
    private static final long BUSY_INTERVAL_MILLIS = 1_000;
    /// How long an inactive slot is not [SlotPlan.Use#IDLE] yet. A standby creates its slot before it connects.
    private static final long IDLE_AFTER_NANOS = Duration.ofSeconds(4).toNanos();

    /// The conditions repeat those of the plan, because a client can connect and the server can be promoted meanwhile.
    private static final String DROP = """
            SELECT pg_catalog.pg_drop_replication_slot(slot_name) FROM pg_catalog.pg_replication_slots
             WHERE slot_name = ? AND NOT active AND pg_catalog.pg_is_in_recovery() = ?::boolean
            """;

    private static final String ADVANCE = """
            SELECT pg_catalog.pg_replication_slot_advance(?::name, ?::pg_catalog.pg_lsn)
             WHERE pg_catalog.pg_is_in_recovery()
            """;
    private static final String CREATE_WITHOUT_WAL = """
            SELECT pg_catalog.pg_create_physical_replication_slot(wanted) FROM (SELECT ?::name AS wanted) AS slot
             WHERE NOT EXISTS (SELECT FROM pg_catalog.pg_replication_slots WHERE slot_name = wanted)
            """;

    private final ServerContext server;
    private final KeptSession session;
    private final RemoteSession primary;
    private final SlotPlan.Settings settings;
    /// Lists the slots that pgbaton owns on this server.
    private final Path ledger;
    private final Map<String, Long> inactiveSince = new HashMap<>();
    private volatile Usage usage = new Usage(Map.of(), List.of(), Map.of());
    /// Whether copies must be advanced, or a slot is about to become idle.
    private volatile boolean busy;

    /// The slots at the last check.
    ///
    /// @param retained the bytes of WAL that each physical slot retains
    /// @param idle the physical slots that are inactive, other than copies
    /// @param unused the bytes retained by each slot of a standby that neither pgbaton nor a client uses. Most are
    ///   left over from when the node was primary.
    public record Usage(Map<String, Long> retained, List<String> idle, Map<String, Long> unused) {}

    public ReplicationSlots(ServerContext server, KeptSession session) {
        AgentConfig.Server config = server.config().server();
        this.server = server;
        this.session = session;
        this.primary = new RemoteSession(server.config());
        this.settings = new SlotPlan.Settings(
                config.replication().slots(), config.patroniMembers().keySet());
        this.ledger = server.state().path().resolve("permanent-slots");
    }

    public Usage usage() {
        return usage;
    }

    /// The temporary slot has its own job, because a candidate needs it while a query to the lost primary may block.
    public void schedule(Scheduler scheduler) {
        WalRetention retention = new WalRetention(server);
        LongSupplier interval = () -> busy ? BUSY_INTERVAL_MILLIS : INTERVAL_MILLIS;
        scheduler.watch(0, "retain WAL for the standbys", retention::update).alsoOnSignal();
        scheduler
                .watch(interval, "update the replication slots", this::reconcile)
                .alsoOnSignal();
    }

    /// Releases the slots of a node that is being detached, before the administrator stops its agent.
    ///
    /// Patroni points a standby to its slot before the leader has created it, which stalls synchronous commits.
    /// Those slots are therefore created here. They retain no WAL until they are used.
    public void handOver() throws SQLException, IOException {
        reconcile();
        Assignment assignment = server.assignment();
        if (settings.memberSlots() && server.statusUnder(assignment).isPresent()) {
            for (String slot : PatroniSlots.expected(assignment.view(), assignment.self(), settings.patroniMembers())) {
                session.query(connection -> Jdbc.column(connection, CREATE_WITHOUT_WAL, slot));
            }
        }
    }

    private synchronized void reconcile() throws SQLException, IOException {
        Assignment assignment = server.assignment();
        ServerStatus status = server.statusUnder(assignment).orElse(null);
        if (status == null) {
            inactiveSince.clear();
            return;
        }
        List<SlotRow> rows = session.poll(SlotRow::list);
        Set<String> owned = Files.exists(ledger) ? Set.copyOf(Files.readAllLines(ledger)) : Set.of();
        List<SlotPlan.Slot> slots = observe(rows, status.role());
        SlotPlan plan = SlotPlan.of(
                assignment,
                settings,
                new SlotPlan.Server(status.role(), status.receiver().streams(), status.attached(), slots, owned));
        usage = usageOf(rows, plan, status.role());
        busy = !plan.copies().isEmpty() || slots.stream().anyMatch(slot -> slot.use() == SlotPlan.Use.RECENT);
        drop(plan.drop(), status.role());
        if (!plan.owned().equals(owned)) {
            DurableFiles.replace(ledger, String.join("\n", plan.owned()));
        }
        Lsn replayed = status.wal().replayed();
        Optional<Conninfo> source = LogicalSlotCopies.steadyPrimary(server);
        if (source.isPresent() && !plan.copies().isEmpty() && replayed != null) {
            copy(PhysicalCopyPlan.of(
                    plan.copies(),
                    SlotRow.physicalOf(primary.query(source.get(), SlotRow::list)),
                    SlotRow.physicalOf(rows),
                    replayed));
        } else {
            primary.close();
        }
        if (source.isPresent() && rows.stream().anyMatch(row -> !row.physical() && !row.active() && !row.synced())) {
            drop(LogicalSlotCopies.superseded(server, session, source.get()), Role.STANDBY);
        }
        // This comes last, because a lack of free slots must not keep the copies from advancing.
        create(plan.create());
    }

    private List<SlotPlan.Slot> observe(List<SlotRow> rows, Role role) {
        List<String> patterns = role == Role.STANDBY ? LogicalSlotCopies.patterns(server) : List.of();
        List<String> inactive =
                rows.stream().filter(row -> !row.active()).map(SlotRow::name).toList();
        inactiveSince.keySet().retainAll(inactive);
        inactive.forEach(name -> inactiveSince.putIfAbsent(name, System.nanoTime()));
        return rows.stream()
                .map(row -> new SlotPlan.Slot(
                        row.name(),
                        useOf(row),
                        row.restart() == null,
                        !row.physical() && LogicalSlot.isChosen(row.name(), patterns)))
                .toList();
    }

    private SlotPlan.Use useOf(SlotRow row) {
        Long since = inactiveSince.get(row.name());
        if (since == null) {
            return SlotPlan.Use.ACTIVE;
        }
        return System.nanoTime() - since < IDLE_AFTER_NANOS ? SlotPlan.Use.RECENT : SlotPlan.Use.IDLE;
    }

    private Usage usageOf(List<SlotRow> rows, SlotPlan plan, Role role) {
        List<SlotRow> remaining =
                rows.stream().filter(row -> !plan.drop().contains(row.name())).toList();
        return new Usage(
                remaining.stream()
                        .filter(SlotRow::physical)
                        .collect(Collectors.toMap(SlotRow::name, SlotRow::retained)),
                remaining.stream()
                        .filter(row -> row.physical()
                                && !row.active()
                                && !plan.copies().contains(row.name()))
                        .map(SlotRow::name)
                        .toList(),
                remaining.stream()
                        .filter(row -> role == Role.STANDBY && useOf(row) == SlotPlan.Use.IDLE && row.restart() != null)
                        .filter(row -> !row.synced() && !plan.owned().contains(row.name()))
                        .collect(Collectors.toMap(SlotRow::name, SlotRow::retained)));
    }

    private void copy(PhysicalCopyPlan plan) throws SQLException {
        drop(plan.drop(), Role.STANDBY);
        for (Map.Entry<String, Lsn> next : plan.advance().entrySet()) {
            session.query(connection -> Jdbc.column(
                    connection, ADVANCE, next.getKey(), next.getValue().toString()));
        }
        create(plan.create());
    }

    private void drop(List<String> names, Role role) throws SQLException {
        String standby = Boolean.toString(role == Role.STANDBY);
        for (String name : names) {
            if (!session.query(connection -> Jdbc.column(connection, DROP, name, standby))
                    .isEmpty()) {
                LOG.info("Dropped replication slot {}", name);
            }
        }
    }

    private void create(List<String> names) throws SQLException {
        for (String name : names) {
            if (session.query(connection -> UpstreamQuery.ensureSlot(connection, name))) {
                LOG.info("Created replication slot {}", name);
            }
        }
    }
}
