package io.pgbaton.agent.control;

import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.AutoConf;
import io.pgbaton.agent.postgres.SessionSupplier;
import io.pgbaton.agent.postgres.TargetedRecovery;
import io.pgbaton.agent.settings.InheritedSettingsRepair;
import io.pgbaton.agent.settings.ReplicationSettings;
import io.pgbaton.agent.settings.UpstreamSettingsRefresh;
import io.pgbaton.agent.slots.SynchronizedStandbySlots;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Enforces what every managed server needs: `standby.signal` at all times (rule L5), and the required settings
/// once per role.
///
/// A server that is already running gets the settings only when its cluster has a primary. Until then, a cluster
/// can be handed back unchanged to its previous manager. A standby's apply delay is set only once it streams.
public final class RequiredSettings {

    private static final Logger LOG = LoggerFactory.getLogger(RequiredSettings.class);

    private final ServerContext server;
    private final ClusterContext cluster;
    private final ReplicationSettings replicationSettings;
    private final InheritedSettingsRepair inheritedSettings;
    private final SessionSupplier session;
    private final ClusterMarker marker;

    private final UpstreamSettingsRefresh refresh;
    private final SynchronizedStandbySlots synchronizedSlots;
    private @Nullable Role appliedFor;
    private Term appliedIn = Term.NONE;
    private Map<String, String> appliedTimeouts = Map.of();
    private boolean delayed;
    private String lastWarning = "";

    public RequiredSettings(ServerContext server, ClusterContext cluster, SessionSupplier session) {
        this.session = session;
        this.server = server;
        this.cluster = cluster;
        this.replicationSettings = new ReplicationSettings(
                server.config(), () -> cluster.decisions().log().view());
        this.inheritedSettings = new InheritedSettingsRepair(server, cluster);
        this.marker = new ClusterMarker(server, cluster.events());

        this.refresh = new UpstreamSettingsRefresh(server, replicationSettings);
        this.synchronizedSlots = new SynchronizedStandbySlots(server);
    }

    /// Called when the data directory may be replaced by a copy of another server.
    public void reset() {
        delayed = false;
    }

    /// Called while the node is detached. The settings are applied again afterward.
    void suspend() {
        appliedFor = null;
    }

    public void enforce() {
        Observation observation = server.observer().last();
        if (observation.state() == ServerState.NO_DATA
                || observation.state() == ServerState.REBUILDING
                || !cluster.decisions().isCaughtUp()) {
            return;
        }
        try {
            server.directory().ensureStandbySignal();
            ClusterView view = cluster.decisions().log().view();
            marker.check(observation, view);
            boolean responding = (observation.runsAs(Role.PRIMARY) || observation.runsAs(Role.STANDBY))
                    && observation.status() != null;
            if (responding && view.primary().isPresent() && !server.isRestoring()) {

                apply(observation, view);
            }
        } catch (IOException | SQLException | IllegalArgumentException e) {
            warn("Failed to apply the required PostgreSQL settings: " + ServerContext.oneLine(e));
        }
    }

    /// The operation is retried on every iteration, but each failure is logged once.
    private void warn(String failure) {
        if (!failure.equals(lastWarning)) {
            lastWarning = failure;
            LOG.warn("{}", failure);
        }
    }

    private void apply(Observation observation, ClusterView view) throws IOException, SQLException {
        boolean primary = observation.runsAs(Role.PRIMARY);
        // A primary that is promoted again has started with a standby's settings, possibly unobserved.
        Term term = cluster.durable().current().term();
        Map<String, String> timeouts = replicationSettings.standbyOnly();
        if (appliedFor != observation.role()
                || (primary ? !term.equals(appliedIn) : !timeouts.equals(appliedTimeouts))) {
            if (primary) {
                applyToPrimary();
            } else {
                server.postgres().configure(replicationSettings.required(false));
            }
            appliedFor = observation.role();
            appliedIn = term;
            appliedTimeouts = timeouts;
        }
        inheritedSettings.check(session);
        if (primary == view.isPrimary(server.config().node().id())) {
            synchronizedSlots.updateIfDue(session, view);
        }
        if (!primary) {
            refresh.apply(observation, view);
        }
        if (!delayed && observation.streams()) {
            if (!replicationSettings.delayed().isEmpty()) {
                server.postgres().configure(replicationSettings.delayed());
            }
            delayed = true;
        }
    }

    /// Removes only values in the agent's spelling, so that an operator's `ALTER SYSTEM` on the primary stays.
    private void applyToPrimary() throws IOException, SQLException {
        // The previous agent process may have died right after promoting a restored server.
        new TargetedRecovery(server.directory()).finish();
        AutoConf file = server.directory().autoConf();
        if (!ReplicationSettings.ALWAYS.keySet().stream()
                .allMatch(name -> file.get(name).equals(Optional.ofNullable(ReplicationSettings.ALWAYS.get(name))))) {
            server.postgres().configure(session.borrow(), ReplicationSettings.ALWAYS);
        }
        for (String name : replicationSettings.standbyOnly().keySet()) {
            if (file.get(name).filter(value -> value.matches("\\d+ms")).isPresent()) {
                server.postgres().reset(name);
            }
        }
    }
}
