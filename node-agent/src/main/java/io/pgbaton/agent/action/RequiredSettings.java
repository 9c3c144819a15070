package io.pgbaton.agent.action;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Enforces what every managed server needs: `standby.signal` at all times (rule L5), and the required settings
/// once.
///
/// A server that is already running gets the settings only when its cluster has a primary. Until then, a cluster
/// can be handed back unchanged to its previous manager. A standby's apply delay is set only once it streams.
public final class RequiredSettings {

    private static final Logger LOG = LoggerFactory.getLogger(RequiredSettings.class);

    private final ServerContext server;
    private final ClusterContext cluster;
    private final ReplicationSettings replicationSettings;
    private final InheritedSettingsRepair inheritedSettings;
    private final InheritedSettingsRepair.SessionSupplier session;
    private boolean applied;
    private boolean delayed;
    private String lastWarning = "";

    public RequiredSettings(
            ServerContext server, ClusterContext cluster, InheritedSettingsRepair.SessionSupplier session) {
        this.session = session;
        this.server = server;
        this.cluster = cluster;
        this.replicationSettings = new ReplicationSettings(
                server.config(), () -> cluster.decisions().log().view());
        this.inheritedSettings = new InheritedSettingsRepair(server, cluster);
    }

    /// Called when the data directory may be replaced by a copy of another server.
    public void reset() {
        delayed = false;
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
            boolean responding = (observation.runsAs(Role.PRIMARY) || observation.runsAs(Role.STANDBY))
                    && observation.status() != null;
            if (responding && cluster.decisions().log().view().primary().isPresent()) {
                apply(observation);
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

    private void apply(Observation observation) throws IOException, SQLException {
        if (!applied) {
            server.postgres().configure(replicationSettings.required());
            applied = true;
        }
        inheritedSettings.check(session);
        syncApplicationName(observation);
        if (!delayed && observation.streams()) {
            if (!replicationSettings.delayed().isEmpty()) {
                server.postgres().configure(replicationSettings.delayed());
            }
            delayed = true;
        }
    }

    /// Keeps the standby's `application_name` equal to its name in the view, which the primary uses for
    /// `synchronous_standby_names`. Reads `primary_conninfo` from the file, because an election may have cleared it
    /// since the last observation (rule F4).
    private void syncApplicationName(Observation observation) throws IOException, SQLException {
        ServerStatus status = observation.status();
        if (!observation.streams() || status == null) {
            return;
        }
        String name = replicationSettings.applicationName();
        String configured = server.directory()
                .autoConf()
                .get("primary_conninfo")
                .orElse(status.receiver().primaryConninfo());
        if (configured.isEmpty()) {
            return;
        }
        Conninfo following = Conninfo.parse(configured);
        if (following.get("application_name").filter(name::equals).isEmpty()) {
            server.postgres()
                    .configure(Map.of(
                            "primary_conninfo",
                            following.with("application_name", name).format()));
            LOG.info("Changed application_name in primary_conninfo to {}", name);
        }
    }
}
