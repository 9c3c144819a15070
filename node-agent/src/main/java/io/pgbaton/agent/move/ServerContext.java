package io.pgbaton.agent.move;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.health.Observer;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.state.FileErrors;
import io.pgbaton.agent.state.StateDirectory;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.sql.SQLException;

/// The server-related dependencies of a move: the local server, its directories and its observer.
public record ServerContext(
        AgentConfig config, Postgres postgres, DataDirectory directory, Observer observer, StateDirectory state) {

    public AgentConfig.Timeouts timeouts() {
        return config.timing().timeouts();
    }

    /// Whether the server is in a deliberate point-in-time recovery (rule C1).
    public boolean isRestoring() {
        return observer.isRestoring();
    }

    /// Returns a one-line description of an exception for operators.
    public static String oneLine(Exception e) {
        String message = e.getMessage();
        String line =
                message == null ? e.toString() : message.lines().findFirst().orElse(e.toString());
        return switch (e) {
            case SQLException _ -> line;
            case AccessDeniedException _ -> FileErrors.describe(e);
            case IOException _ -> e.getClass().getSimpleName().replace("Exception", "") + ": " + line;
            default -> line;
        };
    }
}
