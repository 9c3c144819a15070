package io.pgbaton.agent.postgres;

import java.time.Duration;
import java.util.List;

/// Runs the command that starts the server, as a child of either the agent ([PostgresPrograms]) or the guard.
public interface ServerStarter {

    /// Runs `command` and waits up to `timeout` for it to exit.
    PostgresPrograms.Result run(List<String> command, Duration timeout);
}
