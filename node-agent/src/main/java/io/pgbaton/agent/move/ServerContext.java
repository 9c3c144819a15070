package io.pgbaton.agent.move;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.decide.Assignment;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.Observer;
import io.pgbaton.agent.health.ServerStatus;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.InheritedSettings;
import io.pgbaton.agent.postgres.LocalPostgres;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.state.FileErrors;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/// The server-related dependencies of a move: the local server, its directories and its observer.
public record ServerContext(
        AgentConfig config,
        Postgres postgres,
        DataDirectory directory,
        Observer observer,
        StateDirectory state,
        Assignments assignments) {

    public AgentConfig.Timeouts timeouts() {
        return config.timing().timeouts();
    }

    public AgentConfig.Replication replication() {
        return config.server().replication();
    }

    /// Returns the connection strings and settings for streaming from another node.
    public ReplicationSettings streaming() {
        return new ReplicationSettings(config, assignments::latestView);
    }

    public InheritedSettings files() {
        return new InheritedSettings(config, directory, LocalPostgres.programs(config));
    }

    /// Opens a session on which each operation may take as long as the hang timeout.
    public Connection connect() throws SQLException {
        return postgres.connect(config.timing().hang());
    }

    /// Whether the server is in a deliberate point-in-time recovery (rule C1).
    public boolean isRestoring() {
        return observer.isRestoring();
    }

    public Assignment assignment() {
        return assignments.current();
    }

    /// Returns the status of a server that responds, unless it is being restored or `assignment` does not cover it.
    public Optional<ServerStatus> statusUnder(Assignment assignment) {
        Observation last = observer.last();
        return Optional.ofNullable(last.status())
                .filter(_ -> last.state() == ServerState.RUNNING
                        && assignment.covers(last.systemId(), state.installation())
                        && !isRestoring());
    }

    /// Whether operations and inspections may use the server. They stay out of elections.
    public boolean isManagedAndRunning() {
        Assignment assignment = assignment();
        return assignment.mode().followsCurrentView()
                && assignment.isSteady()
                && assignment.view().member(assignment.self()).isPresent()
                && statusUnder(assignment).isPresent();
    }

    /// Reloads the configuration. A new session shows that the postmaster has handled the signal.
    public void reloadAndWait() throws IOException, SQLException {
        Postgres.Outcome outcome = postgres.reload();
        if (!outcome.done()) {
            throw new IOException(outcome.message());
        }
        connect().close();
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
