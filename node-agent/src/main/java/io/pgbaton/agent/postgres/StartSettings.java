package io.pgbaton.agent.postgres;

import io.pgbaton.agent.config.AgentConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records the settings of agent.conf that take effect only when PostgreSQL starts, so that a later agent can
/// report the changes that are waiting for a restart.
public final class StartSettings {

    private static final Logger LOG = LoggerFactory.getLogger(StartSettings.class);

    private final AutoConf startedWith;
    private final Map<String, String> configured;

    public StartSettings(AgentConfig config) {
        this.startedWith = new AutoConf(config.local().stateDirectory().resolve("started-with"));
        this.configured = Map.of(
                "pg_bindir", config.server().binaries().map(Path::toString).orElse(""),
                "pg_ctl_options", config.server().ctlOptions());
    }

    /// Returns a starter that also records the settings.
    public ServerStarter recording(ServerStarter starter) {
        return (command, timeout) -> {
            PostgresPrograms.Result result = starter.run(command, timeout);
            save();
            return result;
        };
    }

    /// Warns about the changes that the running server does not have. A server that no agent started is assumed
    /// to have the first settings that an agent saw.
    public void warnIfPending() {
        if (startedWith.get("pg_bindir").isEmpty()) {
            save();
        }
        List<String> pending = configured.keySet().stream()
                .filter(name -> !startedWith.get(name).equals(Optional.ofNullable(configured.get(name))))
                .sorted()
                .toList();
        if (!pending.isEmpty()) {
            LOG.warn(
                    "The change of {} takes effect when PostgreSQL restarts. Run: pgbaton node service --action=restart",
                    String.join(" and ", pending));
        }
    }

    private void save() {
        try {
            startedWith.set(configured);
        } catch (IOException e) {
            LOG.warn("Failed to record the server's start options: {}", e.toString());
        }
    }
}
