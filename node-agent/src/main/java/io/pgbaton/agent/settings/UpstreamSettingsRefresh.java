package io.pgbaton.agent.settings;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.SettingPlan;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.health.UpstreamNode;
import io.pgbaton.agent.move.ReplicationSettings;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.patroni.PatroniHandover;
import io.pgbaton.agent.postgres.AutoConf;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.postgres.wal.UpstreamQuery;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies changes to a standby that is already streaming: a new node name, and new replication settings in
/// agent.conf. Otherwise they would take effect only at the next change of upstream.
final class UpstreamSettingsRefresh {

    private static final Logger LOG = LoggerFactory.getLogger(UpstreamSettingsRefresh.class);
    private static final String CONNINFO = "primary_conninfo";

    private static final long HANDOVER_NANOS = Duration.ofSeconds(20).toNanos();

    private final ServerContext server;
    private final ReplicationSettings settings;

    /// The replication settings of agent.conf that were last applied.
    private final AutoConf applied;

    private boolean compared;
    private @Nullable Long waitingSince;

    UpstreamSettingsRefresh(ServerContext server) {
        this.server = server;
        this.settings = server.streaming();
        this.applied = new AutoConf(server.state().path().resolve("replication"));
    }

    /// Reads `primary_conninfo` from the file, because an election may have cleared it since the last observation
    /// (rule F4).
    void apply(Observation observation, ClusterView view) throws IOException, SQLException {
        ServerStatus status = observation.status();
        if (!observation.streams() || status == null) {
            return;
        }
        String configured = server.directory()
                .autoConf()
                .get(CONNINFO)
                .orElse(status.receiver().primaryConninfo());
        Optional<NodeId> upstream = UpstreamNode.nodeOf(configured, view);
        if (!compared && upstream.isPresent() && view.phase() instanceof Phase.Steady && mayReconnect(view)) {
            applyConfiguration(settings.conninfoOf(view, upstream.get()));
            compared = true;
        } else if (!configured.isEmpty()
                && (upstream.isPresent() || server.config().server().external().isEmpty())) {
            addKeywords(Conninfo.parse(configured));
        }
    }

    /// The first synchronous set is taken from the connected standbys (rule C4).
    private boolean mayReconnect(ClusterView view) {
        if (waitingSince == null) {
            waitingSince = System.nanoTime();
        }
        return server.config().server().patroniMembers().isEmpty()
                || PatroniHandover.isComplete(view)
                || System.nanoTime() - waitingSince > HANDOVER_NANOS;
    }

    /// Changes nothing on the first run, so that an adopted standby keeps its working connection.
    private void applyConfiguration(Conninfo upstream) throws IOException, SQLException {
        Map<String, String> wanted = new HashMap<>(settings.toFollow(upstream));
        Map<String, String> current = new HashMap<>(wanted);
        Conninfo login = Conninfo.parse(wanted.getOrDefault(CONNINFO, ""));
        current.put(
                CONNINFO,
                login.without("host")
                        .without("hostaddr")
                        .without("port")
                        .without("application_name")
                        .format());
        current.put(SettingPlan.APPLY_DELAY, server.replication().applyDelay().orElse("0"));
        wanted.put(SettingPlan.APPLY_DELAY, current.get(SettingPlan.APPLY_DELAY));
        // Patroni's connection depends on its member slot and on a password file that only Patroni maintains.
        boolean fromPatroni = !server.config().server().patroniMembers().isEmpty()
                && server.directory().autoConf().get("primary_slot_name").isEmpty();
        wanted.keySet()
                .removeIf(name -> !fromPatroni
                        && server.config().server().external().isEmpty()
                        && applied.get(name)
                                .filter(before -> !before.equals(current.get(name)))
                                .isEmpty());
        if (!wanted.isEmpty()) {
            if (server.replication().slots()) {
                new UpstreamQuery(Sessions.of(server.config())).createSlot(upstream, settings.slot());
            }
            server.postgres().configure(wanted);
            LOG.info("Applied the changes in agent.conf to {}", new TreeSet<>(wanted.keySet()));
        }
        applied.set(current);
    }

    /// The primary identifies synchronous standbys by `application_name`, and slot synchronization needs `dbname`.
    private void addKeywords(Conninfo following) throws IOException, SQLException {
        Conninfo wanted = following.with("application_name", settings.applicationName());
        if (server.directory().version().synchronizesSlots()
                && following.get("dbname").isEmpty()) {
            wanted = wanted.with("dbname", server.config().node().conninfo().database());
        }
        if (!wanted.equals(following)) {
            server.postgres().configure(Map.of(CONNINFO, wanted.format()));
            LOG.info("Changed primary_conninfo to {}", wanted);
        }
    }
}
