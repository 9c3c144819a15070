package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.RecoveryFailure;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.ReplicationSettings;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.parameters.ManagedParameters;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.report.Events;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts the server as a standby, and detects a recovery that fails only after the start has succeeded.
final class StandbyStart {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyStart.class);

    /// How long the control loop waits for the server to accept connections. A longer recovery continues.
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

    private static final int REPORT_AFTER_FAILURES = 3;

    private final ServerContext server;
    private final ClusterContext cluster;
    private boolean lastStartSucceeded;
    private Optional<String> lastError = Optional.empty();
    private int failures;

    StandbyStart(ServerContext server, ClusterContext cluster) {
        this.server = server;
        this.cluster = cluster;
    }

    MoveResult run(Move.Source source) {
        // After a rewind or clone, the server log describes the previous data.
        boolean sameData = server.directory().lastLocalTimeline().isPresent();
        Optional<String> error =
                lastStartSucceeded && sameData ? server.postgres().recoveryError() : Optional.empty();
        error.ifPresent(this::countFailure);
        MoveResult result = error.filter(RecoveryFailure::isUnrecoverable)
                .map(cause -> MoveResult.failed("recovery failed: " + cause))
                .orElseGet(() -> configureAndStart(source));
        lastStartSucceeded = result instanceof MoveResult.Done;
        return result;
    }

    private void countFailure(String error) {
        failures = lastError.equals(Optional.of(error)) ? failures + 1 : 1;
        lastError = Optional.of(error);
        if (failures == REPORT_AFTER_FAILURES) {
            String message = "Recovery keeps failing: " + error + ". " + RecoveryFailure.advice(error);
            LOG.error("{}", message);
            cluster.events().emit(EventKind.NODE_REJOIN, Events.Content.failed(message));
        }
    }

    private MoveResult configureAndStart(Move.Source source) {
        try {
            if (server.directory().isUnstartedBackup()) {
                server.state().markReplaced();
            }
            Map<String, String> upstream = switch (source) {
                case Move.AsConfigured _ -> Map.of();
                case Move.NoUpstream _ -> ReplicationSettings.withoutUpstream();
                case Move.From(NodeId node) ->
                    server.streaming().toFollow(server.streaming().conninfoOf(cluster.view(), node));
            };
            Postgres.Outcome started = ManagedParameters.start(server, cluster, upstream, START_TIMEOUT);
            server.observer().observe();
            cluster.heartbeats().publish();
            return started.done() ? MoveResult.DONE : MoveResult.failed(started.message());
        } catch (IOException e) {
            return MoveResult.failed(ServerContext.oneLine(e));
        }
    }
}
