package io.pgbaton.agent.migration;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.state.NodeStateFile;
import io.pgbaton.contracts.adopt.Survey;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prevents the agent and repmgrd from managing the same server, where each could promote or reconfigure it without
/// the other's knowledge. The check runs only before a running server is first managed, because later starts must
/// renew the lease without delay.
public final class RepmgrdCheck {

    private static final Logger LOG = LoggerFactory.getLogger(RepmgrdCheck.class);

    private RepmgrdCheck() {}

    /// Fails if repmgrd is running and not paused. Passes if the server cannot be queried, because it may be down
    /// and need the agent to start it.
    public static void requireNotRunning(AgentConfig config) {
        findDaemon(config).filter(Survey.Daemon::runs).ifPresent(daemon -> {
            String node = "node " + config.node().id() + " (" + config.node().name() + ")";
            if (daemon.acts()) {
                throw new AgentConfigException("repmgrd (pid " + daemon.pid() + ") is managing the server of " + node
                        + ". Stop repmgrd on every node first (kill " + daemon.pid()
                        + ", or use your service manager). Nothing was changed.");
            }
            LOG.warn("A paused repmgrd (pid {}) is running for {}. Stop it.", daemon.pid(), node);
        });
    }

    private static Optional<Survey.Daemon> findDaemon(AgentConfig config) {
        DataDirectory directory = new DataDirectory(config.server().dataDirectory());
        boolean managed =
                !new NodeStateFile(config.local().stateDirectory()).read().equals(NodeState.NEW);
        if (config.node().witness()
                || managed
                || new ServerProcesses(directory).postmaster().isEmpty()) {
            return Optional.empty();
        }
        Sessions sessions = Sessions.of(config);
        try (Connection connection =
                sessions.open(config.node().conninfo(), config.timing().hang())) {
            return RepmgrQuery.isInstalled(connection) ? Optional.of(RepmgrQuery.daemon(connection)) : Optional.empty();
        } catch (SQLException e) {
            LOG.warn("Failed to check whether repmgrd is running: {}", Surveyor.oneLine(e));
            return Optional.empty();
        }
    }
}
