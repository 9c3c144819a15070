package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.decide.RecoveryFailure;
import io.pgbaton.agent.decide.StandbyDiagnosis;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.MoveScope;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;

/// Diagnoses why the local server is not streaming.
final class StandbyInspection {

    private final ServerContext server;
    private final MissingWalCheck wal;
    private final CheckpointWait checkpoints;
    private final RejoinAttempts attempts;

    StandbyInspection(ServerContext server, MissingWalCheck wal, RejoinAttempts attempts) {
        this.server = server;
        this.wal = wal;
        this.checkpoints = new CheckpointWait(server);
        this.attempts = attempts;
    }

    /// Returns a diagnosis for a failed start if retrying cannot succeed.
    Optional<StandbyDiagnosis.Lost> unusable(MoveResult.Failed start) {
        if (server.directory().hasNoWal()) {
            return Optional.of(new StandbyDiagnosis.Lost("no log", "the WAL of this server is missing"));
        }
        if (server.directory().hasNoControlFile()) {
            return Optional.of(new StandbyDiagnosis.Lost("no control file", "the file pg_control is missing or empty"));
        }
        if (RecoveryFailure.isUnrecoverable(start.reason())) {
            return Optional.of(new StandbyDiagnosis.Lost(
                    "unusable", "this server cannot recover from its own WAL (" + start.reason() + ")"));
        }
        return attempts.tried().isRewound()
                ? Optional.of(new StandbyDiagnosis.Lost(
                        "unusable after a rewind",
                        "the server fails to start after the rewind (" + start.reason() + ")"))
                : Optional.empty();
    }

    /// Diagnoses a server that is running and has replayed all of its local WAL. `plan` compares it with the
    /// primary.
    StandbyDiagnosis inspect(TimelineComparison.Plan plan, MoveScope scope) throws SQLException, IOException {
        if (plan.reusedTimeline().isPresent()) {
            ClusterView.Opened local = plan.reusedTimeline().get();
            String opened = local.term().isAbove(Term.NONE) ? "in term " + local.term() : "without an election";
            String description = "timeline " + local.timeline() + " was created " + opened + " on this node";
            return new StandbyDiagnosis.Lost(
                    Reason.TIMELINE_TAKEN.name(), description + ": " + Reason.TIMELINE_TAKEN.meaning());
        }
        if (plan.divergence().isPresent()) {
            return checkpoints.diagnose(plan.divergence().get());
        }
        return wal.missingWal(plan, scope).orElse(new StandbyDiagnosis.Compatible());
    }
}
