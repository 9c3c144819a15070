package io.pgbaton.agent.move;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.health.Observer;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.state.FileErrors;
import io.pgbaton.agent.state.StateDirectory;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.sql.SQLException;
import java.util.Objects;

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

    /// Whether background work may use the server. Such work stays out of elections, and leaves the server of another
    /// cluster or another agent alone (rule D2).
    public boolean isManagedAndRunning(ClusterView view) {
        Observation last = observer.last();
        return view.phase() instanceof Phase.Steady
                && last.state() == ServerState.RUNNING
                && last.status() != null
                && !isRestoring()
                && !state.isDetached()
                && Objects.equals(last.systemId(), view.reign().systemId())
                && view.member(config.node().id())
                        .filter(member -> Objects.equals(member.profile().installation(), state.installation()))
                        .isPresent();
    }

    /// Reloads the configuration. A new session shows that the postmaster has handled the signal.
    public void reloadAndWait() throws IOException, SQLException {
        Postgres.Outcome outcome = postgres.reload();
        if (!outcome.done()) {
            throw new IOException(outcome.message());
        }
        postgres.connect(config.timing().hang()).close();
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
