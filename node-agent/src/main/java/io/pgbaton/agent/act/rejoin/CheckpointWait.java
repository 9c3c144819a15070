package io.pgbaton.agent.act.rejoin;

import io.pgbaton.agent.act.context.MoveScope;
import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.moves.TimelineHistory;
import io.pgbaton.agent.postgres.files.ControlFile;
import io.pgbaton.agent.postgres.session.SessionFailure;
import io.pgbaton.agent.postgres.session.Sessions;
import io.pgbaton.agent.postgres.wal.SourceTimeline;
import io.pgbaton.agent.remedy.StandbyDiagnosis;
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
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /// From this version on, `pg_rewind` detects a promotion before its first checkpoint.
    private static final int SEES_PROMOTIONS = 160_000;

    private static final String CANCELED = "57014";

    private final ServerContext body;
    private final SourceTimeline sources;

    CheckpointWait(ServerContext body) {
        this.body = body;
        this.sources = new SourceTimeline(
                new Sessions(body.config().server().replication().passfile()));
    }

    /// Diagnoses the diverged local server as `pg_rewind` would see it.
    StandbyDiagnosis found(TimelineHistory.Divergence divergence) {
        Timeline own = divergence.timeline();
        var status = body.observer().last().status();
        boolean seen = status != null && status.version() >= SEES_PROMOTIONS;
        if (seen || shown(own).equals(own)) {
            return new StandbyDiagnosis.Diverged(divergence, own);
        }
        boolean over = restartpoint();
        Timeline shown = shown(own);
        return over || shown.equals(own)
                ? new StandbyDiagnosis.Diverged(divergence, shown)
                : new StandbyDiagnosis.Unsettled(
                        "waiting for a restartpoint on this server, which pg_rewind needs to detect timeline " + own);
    }

    private Timeline shown(Timeline otherwise) {
        return body.directory().control().map(ControlFile::timeline).orElse(otherwise);
    }

    /// Requests a restartpoint to update the control file. Returns false if it may still be running, and true if it
    /// completed or was rejected.
    private boolean restartpoint() {
        try {
            body.postgres().checkpoint(PATIENCE);
            return true;
        } catch (SQLException e) {
            LOG.warn("Failed to run a restartpoint before the rewind: {}", ServerContext.oneLine(e));
            return SessionFailure.of(e) == SessionFailure.ANSWERED && !CANCELED.equals(SessionFailure.sqlState(e));
        }
    }

    /// Returns the reason to wait, or empty once the source has a checkpoint on its timeline. Before that,
    /// `pg_rewind` would rewind to the previous timeline and leave a server that cannot start.
    Optional<String> unready(Conninfo source, String name, Timeline wanted, MoveScope turn)
            throws SQLException, IOException {
        if (shows(source, wanted, turn)) {
            return Optional.empty();
        }
        try {
            turn.ask(() -> {
                sources.checkpoint(source, PATIENCE);
                return wanted;
            });
        } catch (SQLException e) {
            LOG.info("Failed to request a checkpoint on {}: {}", name, ServerContext.oneLine(e));
        }
        return shows(source, wanted, turn)
                ? Optional.empty()
                : Optional.of("waiting for the first checkpoint of " + name + " on timeline " + wanted
                        + ", which pg_rewind needs to detect that timeline");
    }

    private boolean shows(Conninfo source, Timeline wanted, MoveScope turn) throws SQLException, IOException {
        return turn.ask(() -> sources.shown(source)).filter(wanted::equals).isPresent();
    }
}
