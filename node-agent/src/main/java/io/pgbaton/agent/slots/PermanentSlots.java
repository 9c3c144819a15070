package io.pgbaton.agent.slots;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.PhysicalCopyPlan;
import io.pgbaton.agent.decide.SlotPlan;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.RemoteSession;
import io.pgbaton.agent.postgres.SettingQuery;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.DurableFiles;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the policy's `permanent_slots` on the primary, and keeps copies of physical slots on a standby.
public final class PermanentSlots {

    private static final Logger LOG = LoggerFactory.getLogger(PermanentSlots.class);

    /// Records the slots that this node has maintained, so that it drops their copies when they leave the policy.
    private static final String LEDGER = "permanent-slots";

    private static final String SHOW = """
        SELECT slot_name, CASE WHEN wal_status <> 'lost' THEN restart_lsn::text END, active,
               xmin IS NOT NULL OR catalog_xmin IS NOT NULL
          FROM pg_catalog.pg_replication_slots WHERE slot_type = 'physical' AND NOT temporary
        """;

    private static final String DROP_COPY = """
        SELECT pg_catalog.pg_drop_replication_slot(slot_name) FROM pg_catalog.pg_replication_slots
         WHERE slot_name = ? AND slot_type = 'physical' AND NOT active AND pg_catalog.pg_is_in_recovery()
        """;

    private static final String ADVANCE_COPY = """
        SELECT pg_catalog.pg_replication_slot_advance(?::name, ?::pg_catalog.pg_lsn)
         WHERE pg_catalog.pg_is_in_recovery()
        """;

    private final ServerContext server;
    private final DecisionLogState decisions;
    private final ReplicationSlots local;
    private final RemoteSession primary;
    private final Path ledger;
    private @Nullable List<String> recorded;

    PermanentSlots(ServerContext server, DecisionLogState decisions, ReplicationSlots local) {
        this.server = server;
        this.decisions = decisions;
        this.local = local;
        this.primary = new RemoteSession(server.config());
        this.ledger = server.state().path().resolve(LEDGER);
    }

    void update(ClusterView view) throws SQLException, IOException {
        NodeId self = server.config().node().id();
        List<String> wanted =
                view.isPrimary(self) ? view.policy().overrides().permanentSlots() : PhysicalCopyPlan.wanted(view, self);
        record(wanted.stream().filter(name -> !SlotPlan.isManaged(name)).toList());
        Optional<Conninfo> source =
                wanted.isEmpty() ? Optional.empty() : LogicalSlotCopies.steadyPrimary(server, decisions);
        if (source.isPresent()) {
            copy(wanted, source.get());
            return;
        }
        primary.close();
        if (view.isPrimary(self) && server.observer().last().runsAs(Role.PRIMARY)) {
            for (String name : wanted) {
                create(name);
            }
        }
    }

    private void record(List<String> wanted) throws SQLException, IOException {
        if (recorded == null) {
            recorded = Files.exists(ledger) ? Files.readAllLines(ledger) : List.of();
        }
        if (!recorded.equals(wanted)) {
            for (String name : recorded) {
                if (!wanted.contains(name)) {
                    drop(name);
                }
            }
            DurableFiles.replace(ledger, String.join("\n", wanted));
            recorded = wanted;
        }
    }

    private void copy(List<String> wanted, Conninfo source) throws SQLException {
        Map<String, PhysicalCopyPlan.Slot> originals = primary.query(source, PermanentSlots::list);
        ServerStatus status = server.observer().last().status();
        Lsn replayed = status == null ? null : status.wal().replayed();
        if (replayed == null || server.state().isDetached()) {
            return;
        }
        PhysicalCopyPlan plan = PhysicalCopyPlan.of(wanted, originals, local.query(PermanentSlots::list), replayed);
        for (String name : plan.drop()) {
            drop(name);
        }
        for (String name : plan.create()) {
            create(name);
            LOG.info("Created a copy of replication slot {}", name);
        }
        for (Map.Entry<String, Lsn> next : plan.advance().entrySet()) {
            local.query(connection -> SettingQuery.column(
                    connection, ADVANCE_COPY, next.getKey(), next.getValue().toString()));
        }
    }

    private void create(String name) throws SQLException {
        local.query(connection -> {
            UpstreamQuery.ensureSlot(connection, name);
            return name;
        });
    }

    private void drop(String name) throws SQLException {
        if (!local.query(connection -> SettingQuery.column(connection, DROP_COPY, name))
                .isEmpty()) {
            LOG.info("Dropped the copy of replication slot {}", name);
        }
    }

    /// Called when the node is detached. Copies that no agent advances would fill the disk, and so would the slots that
    /// a former primary had for its standbys.
    public static void dropCopies(ServerContext server, ClusterView view) throws SQLException {
        try (Connection connection =
                server.postgres().connect(server.config().timing().hang())) {
            NodeId self = server.config().node().id();
            List<SlotPlan.Slot> existing = list(connection).entrySet().stream()
                    .map(slot ->
                            new SlotPlan.Slot(slot.getKey(), slot.getValue().active()))
                    .toList();
            List<String> unneeded = new ArrayList<>(PhysicalCopyPlan.wanted(view, self));
            if (server.config().server().replication().slots()) {
                unneeded.addAll(SlotPlan.of(view, self, existing).drop());
            }
            for (String name : unneeded) {
                SettingQuery.column(connection, DROP_COPY, name);
            }
        }
    }

    private static Map<String, PhysicalCopyPlan.Slot> list(Connection connection) throws SQLException {
        Map<String, PhysicalCopyPlan.Slot> slots = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SHOW)) {
            while (row.next()) {
                String restart = row.getString(2);
                slots.put(
                        row.getString(1),
                        new PhysicalCopyPlan.Slot(
                                restart == null ? null : Lsn.parse(restart), row.getBoolean(3), row.getBoolean(4)));
            }
        }
        return slots;
    }
}
