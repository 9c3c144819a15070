package io.pgbaton.agent.settings;

import io.pgbaton.agent.decide.LogicalSlot;
import io.pgbaton.agent.decide.SettingPlan;
import io.pgbaton.agent.decide.SlotPlan;
import io.pgbaton.agent.health.LogicalSlotQuery;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.SessionSupplier;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the electable standbys in the primary's `synchronized_standby_slots`, so that no logical replication client
/// receives changes that a failover could lose. Other entries of the setting are kept.
public final class SynchronizedStandbySlots {

    private static final String SETTING = SettingPlan.SYNCHRONIZED_SLOTS;

    private static final Logger LOG = LoggerFactory.getLogger(SynchronizedStandbySlots.class);
    private static final long INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

    private final ServerContext server;
    private long checkedVersion;
    private long checkedAt;

    public SynchronizedStandbySlots(ServerContext server) {
        this.server = server;
    }

    /// Does nothing during a change of primary, which must not wait for these queries.
    public void updateIfDue(SessionSupplier session, ClusterView view, Events events) throws SQLException, IOException {
        if (view.version() != checkedVersion || System.nanoTime() - checkedAt > INTERVAL_NANOS) {
            checkedVersion = view.version();
            checkedAt = System.nanoTime();
            if (isSupported() && view.phase() instanceof Phase.Steady) {
                Connection connection = session.borrow();
                String found = Jdbc.setting(connection, SETTING);
                List<String> listed = update(connection, view);
                // The list of a standby changes with a clone, and other entries are the operator's.
                Map<String, String> wanted =
                        listed.stream().anyMatch(SlotPlan::isManaged) ? memberSlots(listed) : Map.of();
                new AppliedSettings(server, events, "synchronized-slots")
                        .applied(wanted, memberSlots(SettingPlan.slotNames(found)));
            }
        }
    }

    private static Map<String, String> memberSlots(List<String> slots) {
        return Map.of(
                SETTING, slots.stream().filter(SlotPlan::isManaged).toList().toString());
    }

    private boolean isSupported() {
        return server.directory().version().synchronizesSlots();
    }

    /// Applies `view`, and returns the list. A standby that `view` promotes gets the primary's.
    public List<String> update(Connection connection, ClusterView view) throws SQLException, IOException {
        if (!isSupported()) {
            return List.of();
        }
        List<String> current = SettingPlan.slotNames(Jdbc.setting(connection, SETTING));
        boolean enabled = Jdbc.setting(connection, "sync_replication_slots").equals("on")
                || LogicalSlotQuery.run(connection, List.of()).stream().anyMatch(LogicalSlot::failover);
        // Logical replication would wait forever for a slot that no standby uses.
        List<String> wanted = server.replication().slots()
                ? SlotPlan.synchronizedSlots(view, server.config().node().id(), current, enabled)
                : current.stream().filter(slot -> !SlotPlan.isManaged(slot)).toList();
        if (wanted.equals(current)) {
            return wanted;
        }
        // Some minor versions reject the setting if a slot does not exist.
        for (String slot : wanted) {
            if (SlotPlan.isManaged(slot)) {
                UpstreamQuery.ensureSlot(connection, slot);
            }
        }
        server.postgres().configure(connection, Map.of(SETTING, String.join(", ", wanted)));
        LOG.info("Set {} to {}", SETTING, wanted);
        return wanted;
    }
}
