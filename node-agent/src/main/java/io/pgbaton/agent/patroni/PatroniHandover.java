package io.pgbaton.agent.patroni;

import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.AutoConf;
import io.pgbaton.agent.postgres.InheritedSettings;
import io.pgbaton.agent.postgres.Jdbc;
import io.pgbaton.agent.postgres.RemoteSession;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.policy.PolicySetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps synchronous replication and its health checks intact while a cluster moves between Patroni and pgbaton.
public final class PatroniHandover {

    private static final Logger LOG = LoggerFactory.getLogger(PatroniHandover.class);

    /// Patroni writes these to `postgresql.conf`, where `postgresql.auto.conf` would override them.
    private static final List<String> PATRONI_SETTINGS =
            List.of("synchronous_standby_names", "primary_conninfo", "primary_slot_name");

    private static final String SYNCHRONOUS =
            "SELECT application_name FROM pg_catalog.pg_stat_replication WHERE sync_state IN ('sync', 'quorum')";

    private final ServerContext server;
    private final Supplier<ClusterView> views;
    private final Runnable onChange;
    private volatile boolean synchronous;
    private volatile boolean running;

    public PatroniHandover(ServerContext server, Supplier<ClusterView> views, Runnable onChange) {
        this.onChange = onChange;
        this.server = server;
        this.views = views;
    }

    /// Whether this standby was synchronous when Patroni last chose the synchronous standbys.
    public boolean isSynchronous() {
        return synchronous;
    }

    /// Returns the name of the manager that keeps this agent from taking control, or null.
    public @Nullable String otherManager() {
        return running ? "Patroni" : null;
    }

    public void schedule(Scheduler scheduler) {
        RemoteSession upstream = new RemoteSession(server.config());
        scheduler.watch(() -> isInProgress() ? 500 : 5_000, "observe Patroni", () -> update(upstream));
    }

    private boolean isInProgress() {
        return Files.exists(server.directory().path().resolve(PatroniConfig.DYNAMIC)) && !isComplete(views.get());
    }

    private void update(RemoteSession upstream) {
        boolean found =
                (views.get().primary().isEmpty() || !server.assignment().mode().controlsServer())
                        && PatroniProcess.managing(server.directory().path()).isPresent();
        if (found != running) {
            running = found;
            onChange.run();
        }
        if (isInProgress()) {
            observe(upstream);
        } else {
            upstream.close();
        }
    }

    /// Whether the view determines which standbys are synchronous.
    public static boolean isComplete(ClusterView view) {
        return view.primary().isPresent()
                && (view.policy().commitsWaitFor().isPresent()
                        || view.policy()
                                .overrides()
                                .get(PolicySetting.SYNCHRONOUS_MODE)
                                .orElse("off")
                                .equals("off"));
    }

    private void observe(RemoteSession upstream) {
        ServerStatus status = server.observer().last().status();
        ServerStatus.Sender sender = status == null ? null : status.receiver().sender();
        if (sender == null) {
            return;
        }
        AgentConfig.Node node = server.config().node();
        try {
            synchronous = upstream.query(
                            node.at(new Conninfo(
                                    Map.of("host", sender.host(), "port", Integer.toString(sender.port())))),
                            connection -> Jdbc.column(connection, SYNCHRONOUS))
                    .contains(node.name());
        } catch (SQLException e) {
            LOG.debug("Failed to query the synchronous standbys: {}", ServerContext.oneLine(e));
        }
    }

    /// Moves the replication settings of an adopted cluster to `postgresql.conf` without changing their values, so
    /// that Patroni can. That file may be read-only.
    public static void returnSettings(ServerContext server) throws SQLException {
        try {
            if (!server.config().server().patroniMembers().isEmpty()) {
                moveSettings(server);
            }
        } catch (IOException e) {
            LOG.warn("Failed to move the replication settings to postgresql.conf: {}", ServerContext.oneLine(e));
        }
    }

    private static void moveSettings(ServerContext server) throws SQLException, IOException {
        AutoConf own = server.directory().autoConf();
        Map<String, String> moved = new TreeMap<>();
        PATRONI_SETTINGS.forEach(name -> own.get(name).ifPresent(value -> moved.put(name, value)));
        InheritedSettings files = server.files();
        Path file = server.directory()
                .path()
                .resolve(files.configured("config_file"))
                .toRealPath();
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
        new AutoConf(file).set(moved);
        Files.setPosixFilePermissions(file, mode);
        for (String name : moved.keySet()) {
            server.postgres().reset(name);
        }
        // Patroni drops these slots, and logical replication would then wait for them forever.
        if (own.get("synchronized_standby_slots")
                .filter(slots -> slots.contains("repmgr_slot_"))
                .isPresent()) {
            server.postgres().reset("synchronized_standby_slots");
        }
    }
}
