package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.RejoinRecord;
import io.pgbaton.agent.decide.StandbyDiagnosis;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The last repair of a [RejoinProcedure]: replaces the data directory with a new copy.
record RejoinByClone(
        ServerContext server,
        ClusterContext cluster,
        RejoinProcedure.Steps steps,
        CloneCheck clones,
        RejoinReport report) {
    static final String HALF_REBUILT = "half rebuilt";

    private static final Logger LOG = LoggerFactory.getLogger(RejoinByClone.class);

    /// Returns [MoveResult#DONE] once the new server streams.
    MoveResult run(String reason, StandbyDiagnosis diagnosis, RejoinProcedure.Attempt attempt)
            throws SQLException, IOException {
        ClusterView view = cluster.view();
        CopySource source = new CopySource(server, cluster.decisions(), attempt.upstream());
        Conninfo upstream = source.conninfo();
        Optional<String> obstacle = clones.mismatch(server.streaming().forStreaming(upstream));
        if (obstacle.isEmpty() && view.isPrimary(attempt.upstream())) {
            obstacle = new CheckpointWait(server).primaryInRecovery(upstream, view.nameOf(attempt.upstream()));
        }
        obstacle = obstacle.isPresent() ? obstacle : steps.rebuild().obstacle(upstream);
        if (obstacle.isPresent()) {
            return MoveResult.failed(reason + "; " + obstacle.get());
        }
        LOG.info("Cloning this node again: {}", reason);
        Postgres.Outcome stopped =
                server.postgres().stopCleanly(server.timeouts().shutdown());
        if (!stopped.done() && server.observer().observe().state() == ServerState.RUNNING) {
            return MoveResult.failed(stopped.message());
        }
        if (attempt.plan().isPresent()) {
            report.plan(steps.timelines().discarded(attempt.plan().get()));
        }
        Postgres.Outcome copied = steps.rebuild().backup(source, cloneFor(reason, diagnosis));
        if (!copied.done()) {
            return MoveResult.failed(copied.message());
        }
        markCloneRequestDone();
        MoveResult started = steps.start().start(new Move.From(attempt.upstream()));
        return started instanceof MoveResult.Done
                ? steps.attachment()
                        .awaitStreaming(
                                Optional.empty(),
                                upstream,
                                attempt.scope(),
                                server.timeouts().rejoin())
                : started;
    }

    /// A clone that repeats an interrupted one keeps the original cause.
    private RejoinRecord.Rebuild cloneFor(String why, StandbyDiagnosis diagnosis) {
        RejoinRecord.Rebuild last = report.lastRebuild();
        if (diagnosis.cause().equals(HALF_REBUILT) && last.method() == RejoinRecord.Method.CLONE) {
            return last;
        }
        String reason = diagnosis.cause().equals(Reason.TIMELINE_TAKEN.name()) ? diagnosis.cause() : "";
        return new RejoinRecord.Rebuild(RejoinRecord.Method.CLONE, why, reason);
    }

    /// Marks a pending clone request as done. A previous agent process may have started that clone.
    private void markCloneRequestDone() throws IOException {
        RequestId request = cluster.log()
                .orders()
                .pending(Decision.Clone.class)
                .map(Decision.Clone::request)
                .orElse(null);
        if (request != null) {
            server.state().cloned(request);
        }
    }
}
