package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.StandbyDiagnosis;
import io.pgbaton.agent.decide.TimelineHistory;
import io.pgbaton.agent.move.MoveScope;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.ControlFile;
import io.pgbaton.agent.postgres.SessionFailure;
import io.pgbaton.agent.postgres.Sessions;
import io.pgbaton.agent.postgres.wal.SourceTimeline;
import io.pgbaton.contracts.id.PostgresVersion;
import io.pgbaton.contracts.id.PostgresVersion.Feature;
import io.pgbaton.contracts.id.Timeline;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Requests and waits for the checkpoints that `pg_rewind` needs. It reads the control files of both servers, and a
/// control file shows a timeline only after a checkpoint on that timeline.
final class CheckpointWait {

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointWait.class);

    /// PostgreSQL's own checkpoint after a promotion can take minutes, but a requested one is immediate.
    private static final Duration CHECKPOINT_TIMEOUT = Duration.ofSeconds(10);

    private static final String CANCELED = "57014";

    private final ServerContext server;
    private final SourceTimeline sources;

    CheckpointWait(ServerContext server) {
        this.server = server;
        this.sources = new SourceTimeline(Sessions.of(server.config()));
    }

    /// Diagnoses the diverged local server as `pg_rewind` would see it.
    StandbyDiagnosis diagnose(TimelineHistory.Divergence divergence) {
        Timeline localTimeline = divergence.timeline();
        var status = server.observer().last().status();
        boolean detectsPromotion =
                status != null && PostgresVersion.ofNumber(status.version()).has(Feature.REWIND_DETECTS_PROMOTION);
        if (detectsPromotion || controlFileTimeline(localTimeline).equals(localTimeline)) {
            return new StandbyDiagnosis.Diverged(divergence, localTimeline);
        }
        boolean finished = restartpoint();
        Timeline controlFileTimeline = controlFileTimeline(localTimeline);
        return finished || controlFileTimeline.equals(localTimeline)
                ? new StandbyDiagnosis.Diverged(divergence, controlFileTimeline)
                : new StandbyDiagnosis.Inconclusive(
                        "waiting for a restartpoint on this server, which pg_rewind needs to detect timeline "
                                + localTimeline);
    }

    private Timeline controlFileTimeline(Timeline fallback) {
        return server.directory().control().map(ControlFile::timeline).orElse(fallback);
    }

    /// Requests a restartpoint to update the control file. Returns false if it may still be running, and true if it
    /// completed or was rejected.
    private boolean restartpoint() {
        try {
            server.postgres().checkpoint(CHECKPOINT_TIMEOUT);
            return true;
        } catch (SQLException e) {
            LOG.warn("Failed to run a restartpoint before the rewind: {}", ServerContext.oneLine(e));
            return SessionFailure.of(e) == SessionFailure.ANSWERED && !CANCELED.equals(SessionFailure.sqlState(e));
        }
    }

    /// A primary that is in recovery may be a restored backup that no operator has confirmed (rule C1). Copying it
    /// would discard this node's later transactions.
    Optional<String> primaryInRecovery(Conninfo primary, String name) {
        return sources.isInRecovery(primary)
                ? Optional.of("waiting for " + name + " to become writable")
                : Optional.empty();
    }

    /// Returns the reason to wait, or empty once the source has a checkpoint on its timeline. Before that,
    /// `pg_rewind` would rewind to the previous timeline and leave a server that cannot start.
    Optional<String> sourceNotReady(Conninfo source, String name, Timeline expected, MoveScope scope)
            throws SQLException, IOException {
        Optional<String> inRecovery =
                scope.call(() -> primaryInRecovery(source, name)).flatMap(reason -> reason);
        if (inRecovery.isPresent() || sourceShows(source, expected, scope)) {
            return inRecovery;
        }
        try {
            scope.call(() -> {
                sources.checkpoint(source, CHECKPOINT_TIMEOUT);
                return expected;
            });
        } catch (SQLException e) {
            LOG.info("Failed to request a checkpoint on {}: {}", name, ServerContext.oneLine(e));
        }
        return sourceShows(source, expected, scope)
                ? Optional.empty()
                : Optional.of("waiting for the first checkpoint of " + name + " on timeline " + expected
                        + ", which pg_rewind needs to detect that timeline");
    }

    private boolean sourceShows(Conninfo source, Timeline expected, MoveScope scope) throws SQLException, IOException {
        return scope.call(() -> sources.query(source)).filter(expected::equals).isPresent();
    }
}
