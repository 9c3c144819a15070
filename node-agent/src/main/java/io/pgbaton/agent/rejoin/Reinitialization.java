package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.CopyRules;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.ReplicationSettings;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs `pgbaton node reinit`. The request is attempted once. If the copy fails or the primary is lost, the server
/// starts again with its old data.
record Reinitialization(
        ServerContext server,
        ClusterContext cluster,
        DataDirectoryRebuild rebuild,
        RejoinAttempts attempts,
        RejoinReport report) {
    private static final Logger LOG = LoggerFactory.getLogger(Reinitialization.class);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    void run(Decision.Clone command) {
        try {
            Postgres.Outcome outcome = replaceData(command);
            if (outcome.done()) {
                report.cloned(
                        "Reinitialized from " + cluster.view().nameOf(command.upstream()) + ": " + outcome.message());
            } else {
                reportFailure(outcome.message());
            }
        } catch (SQLException | IOException e) {
            reportFailure(ServerContext.oneLine(e));
        }
    }

    private Postgres.Outcome replaceData(Decision.Clone command) throws SQLException, IOException {
        ReplicationSettings settings = server.streaming();
        CopySource probe = new CopySource(server, cluster.decisions(), command.upstream());
        Conninfo source = probe.conninfo();
        Optional<String> obstacle = objection(command, probe)
                .or(() -> new CloneCheck(server, cluster, attempts).mismatch(settings.forStreaming(source)))
                .or(() -> new CheckpointWait(server)
                        .primaryInRecovery(source, cluster.view().nameOf(command.upstream())));
        obstacle = obstacle.isPresent() ? obstacle : rebuild.obstacle(source);
        if (obstacle.isPresent()) {
            return Postgres.Outcome.failed(obstacle.get());
        }
        // A shutdown checkpoint would be wasted, and a stuck server would not complete it.
        Postgres.Outcome stopped = stop();
        Postgres.Outcome outcome = stopped.done()
                ? rebuild.replace(
                        source,
                        Objects.requireNonNull(command.options()),
                        () -> objection(command, probe).isPresent())
                : stopped;
        return outcome.done()
                ? outcome
                : objection(command, probe).map(Postgres.Outcome::failed).orElse(outcome);
    }

    private Postgres.Outcome stop() {
        // The kill must not be reported as a crash.
        server.observer().rebuilding(true);
        Postgres.Outcome killed = server.postgres().kill(KILL_TIMEOUT);
        // A zombie keeps its socket lock file valid, and the copy has no pid file to identify it.
        boolean _ = new ServerProcesses(server.directory()).awaitReaped(KILL_TIMEOUT);
        return killed;
    }

    private Optional<String> objection(Decision.Clone command, CopySource probe) {
        boolean writable = server.observer().last().runsAs(Role.PRIMARY);
        return CopyRules.objection(cluster.log(), command, probe::runsAs)
                .or(() -> Optional.of("this server accepts writes").filter(_ -> writable));
    }

    void reportFailure(String reason) {
        server.observer().rebuilding(false);
        String message = "Failed to reinitialize this node: " + reason
                + (server.state().isRebuildIncomplete()
                        ? ""
                        : ". Its data is unchanged; run `pgbaton node reinit` to try again");
        LOG.error("{}", message);
        cluster.events().emit(EventKind.STANDBY_CLONE, Events.Content.failed(message));
    }
}
