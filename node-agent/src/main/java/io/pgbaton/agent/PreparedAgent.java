package io.pgbaton.agent;

import io.pgbaton.agent.clone.Cloner;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentConfigException;
import io.pgbaton.agent.guard.Guard;
import io.pgbaton.agent.kafka.AgentProducer;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.PostgresPrograms;
import java.nio.file.Path;
import java.util.Optional;

/// What an agent sets up before it locks the state directory. Creating it writes nothing and does not touch the
/// server.
record PreparedAgent(
        AgentConfig config,
        DataDirectory directory,
        PostgresPrograms programs,
        Optional<Guard> guard,
        AgentProducer producer) {

    static PreparedAgent of(AgentConfig config) {
        DataDirectory directory = new DataDirectory(config.server().dataDirectory());
        if (!directory.isEmpty() && !directory.hasServer() && !Cloner.isPartialCopy(directory)) {
            throw new AgentConfigException("data_directory '" + directory.path()
                    + "' is neither empty nor a PostgreSQL data directory (PG_VERSION is missing)");
        }
        PostgresPrograms programs = LocalPostgres.programs(config);
        Optional<Guard> guard = config.local().guarded()
                ? Optional.of(Guard.requireRunning(config.local().stateDirectory(), directory.path(), programs))
                : Optional.empty();
        return new PreparedAgent(config, directory, programs, guard, AgentProducer.of(config));
    }

    /// Returns a copy for a throwaway agent that publishes nothing and keeps its state in `stateDirectory`.
    PreparedAgent isolated(Path stateDirectory) {
        return new PreparedAgent(config.isolated(stateDirectory), directory, programs, Optional.empty(), producer);
    }
}
