package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.action.ClusterContext;
import io.pgbaton.agent.action.MoveResult;
import io.pgbaton.agent.action.MoveScope;
import io.pgbaton.agent.action.ReplicationSettings;
import io.pgbaton.agent.action.ServerContext;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.RejoinRecord;
import io.pgbaton.agent.decide.Repair;
import io.pgbaton.agent.decide.RepairPolicy;
import io.pgbaton.agent.decide.StandbyDiagnosis;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rejoins a server that is not streaming, by applying the [RepairPolicy] for its diagnosis until it streams again
/// (rule R2).
final class RejoinProcedure {

    private static final Logger LOG = LoggerFactory.getLogger(RejoinProcedure.class);

    /// How often to check whether the upstream can provide the next WAL.
    private static final long UPSTREAM_RECHECK_MILLIS = 1_000;

    private static final String HALF_REBUILT = "half rebuilt";

    private final ServerContext server;
    private final ClusterContext cluster;
    private final Steps steps;
    private final RejoinAttempts attempts;
    private final CheckpointWait checkpoints;
    private final CloneCheck clones;
    private final RejoinReport report;

    /// The collaborators of the procedure. `start` starts the server with a given upstream.
    record Steps(
            ReplicationSettings replicationSettings,
            TimelineComparison timelines,
            UpstreamAttachment attachment,
            StandbyInspection inspection,
            DataDirectoryRebuild rebuild,
            Starter start) {}

    interface Starter {
        MoveResult start(Move.Source source);
    }

    /// One rejoin attempt: its upstream and what is known about the upstream's timeline history.
    private record Attempt(Move.Rejoin move, Optional<TimelineComparison.Plan> plan, MoveScope scope) {
        NodeId upstream() {
            return move.upstream();
        }
    }

    RejoinProcedure(
            ServerContext server, ClusterContext cluster, Steps steps, RejoinAttempts attempts, RejoinReport report) {
        this.server = server;
        this.cluster = cluster;
        this.steps = steps;
        this.attempts = attempts;
        this.checkpoints = new CheckpointWait(server);
        this.clones = new CloneCheck(server, cluster, attempts);
        this.report = report;
    }

    MoveResult rejoin(Move.Rejoin move, MoveScope scope) throws SQLException, IOException {
        Attempt attempt = new Attempt(move, Optional.empty(), scope);
        if (server.state().isRebuildIncomplete()) {
            return applyRemedy(
                    new StandbyDiagnosis.Lost(HALF_REBUILT, "the data directory is only partially rebuilt"), attempt);
        }
        if (server.observer().last().state() == ServerState.STARTING) {
            Optional<StandbyDiagnosis> missing = steps.attachment().missingWalAtStartup(move.upstream(), scope);
            if (scope.isCancelled()) {
                return MoveResult.PREEMPTED;
            }
            return missing.isPresent()
                    ? applyRemedy(missing.get(), attempt)
                    : MoveResult.failed("recovery is waiting for WAL that " + name(move.upstream()) + " still has");
        }
        MoveResult readable = server.observer().last().state() == ServerState.RUNNING
                ? MoveResult.DONE
                : steps.start().start(new Move.NoUpstream());
        if (readable instanceof MoveResult.Failed failed) {
            Optional<StandbyDiagnosis.Lost> unusable = steps.inspection().unusable(failed);
            return unusable.isPresent() ? applyRemedy(unusable.get(), attempt) : readable;
        }
        if (!new LocalWalEnd(server.observer()).await(server.timeouts().rejoin(), scope::isCancelled)) {
            return scope.isCancelled()
                    ? MoveResult.PREEMPTED
                    : MoveResult.failed("recovery did not finish within node_rejoin_timeout");
        }
        Optional<TimelineComparison.Plan> plan =
                steps.timelines().plan(new TimelineComparison.Target(move.upstream(), false), scope);
        return plan.isEmpty() ? MoveResult.PREEMPTED : rejoin(move, plan.get(), scope);
    }

    /// Continues with a server that is running and has replayed all of its local WAL.
    MoveResult rejoin(Move.Rejoin move, TimelineComparison.Plan plan, MoveScope scope)
            throws SQLException, IOException {
        StandbyDiagnosis diagnosis = steps.inspection().inspect(plan, scope);
        return scope.isCancelled()
                ? MoveResult.PREEMPTED
                : applyRemedy(diagnosis, new Attempt(move, Optional.of(plan), scope));
    }

    /// Called when the server failed to stream from the plan's upstream. Applies a remedy if the upstream lacks the
    /// required WAL.
    MoveResult diagnoseFailedAttach(
            Move.Rejoin move, TimelineComparison.Plan plan, MoveResult notAttached, MoveScope scope)
            throws SQLException, IOException {
        Optional<StandbyDiagnosis> missing = steps.attachment().missingWalAfterAttempt(plan, scope);
        return missing.isPresent() && !scope.isCancelled()
                ? applyRemedy(missing.get(), new Attempt(move, Optional.of(plan), scope))
                : notAttached;
    }

    MoveResult applyRemedy(StandbyDiagnosis diagnosis, Move.Rejoin move, MoveScope scope)
            throws SQLException, IOException {
        return applyRemedy(diagnosis, new Attempt(move, Optional.empty(), scope));
    }

    private MoveResult applyRemedy(StandbyDiagnosis diagnosis, Attempt attempt) throws SQLException, IOException {
        RepairPolicy.Options options = new RepairPolicy.Options(
                attempt.move().cloneAllowed(), server.directory().path().toString(), attempts.millisSinceClone());
        return switch (RepairPolicy.next(diagnosis, attempts.tried(), options)) {
            case Repair.Follow _ -> follow(attempt);
            case Repair.FollowPrimaryFirst(NodeId primary, String reason) ->
                followPrimaryFirst(primary, reason, attempt);
            case Repair.Rewind _ -> rewound((StandbyDiagnosis.Diverged) diagnosis, attempt);
            case Repair.Reclone(String reason) -> clone(reason, diagnosis, attempt);
            case Repair.Wait(long _, String reason) ->
                MoveResult.failed(
                        diagnosis instanceof StandbyDiagnosis.Lost ? reason + attempts.lastFailure() : reason);
            case Repair.NeedsOperator(String reason) -> clones.refuse(reason);
        };
    }

    private MoveResult follow(Attempt attempt) throws SQLException, IOException {
        TimelineComparison.Plan plan = attempt.plan().orElseThrow();
        MoveResult attached = steps.attachment().attach(plan, attempt.scope());
        return attached instanceof MoveResult.Failed
                ? diagnoseFailedAttach(attempt.move(), plan, attached, attempt.scope())
                : finish(attached, attempt.upstream(), "");
    }

    /// Streams from the primary until the upstream can provide the next WAL, which is rechecked periodically (see
    /// [StandbyMoves#follow]).
    private MoveResult followPrimaryFirst(NodeId primary, String reason, Attempt attempt)
            throws SQLException, IOException {
        ClusterView view = cluster.decisions().log().view();
        Observation observation = server.observer().observe();
        if (observation.streams()
                && StandbyMoves.upstreamOf(observation, view)
                        .filter(primary::equals)
                        .isPresent()) {
            return new MoveResult.Retry(UPSTREAM_RECHECK_MILLIS);
        }
        MoveResult attached = attempt.plan().isPresent()
                ? steps.attachment().attach(attempt.plan().get().withUpstream(primary), attempt.scope())
                : steps.attachment().attachAtStart(primary, attempt.scope());
        return finish(attached, primary, reason + "; catching up from the primary first");
    }

    private MoveResult rewound(StandbyDiagnosis.Diverged diagnosis, Attempt attempt) throws SQLException, IOException {
        TimelineComparison.Plan plan = attempt.plan().orElseThrow();
        Optional<String> notReady = checkpoints
                .sourceNotReady(
                        conninfo(plan.source()),
                        name(plan.source()),
                        plan.positions().timeline(),
                        attempt.scope())
                .or(steps.rebuild()::preservedFilesObstacle);
        if (attempt.scope().isCancelled()) {
            return MoveResult.PREEMPTED;
        }
        if (notReady.isPresent()) {
            return MoveResult.failed(notReady.get());
        }
        Postgres.Outcome stopped = stop();
        if (!stopped.done()) {
            return MoveResult.failed(stopped.message());
        }
        report.plan(diagnosis.divergence());
        attempts.rewinding(diagnosis);
        Postgres.Outcome rewound =
                steps.rebuild().rewind(conninfo(plan.source()), plan.positions().timeline());
        if (!rewound.done()) {
            return applyRemedy(new StandbyDiagnosis.Lost("no rewind", rewound.message()), attempt);
        }
        MoveResult started = steps.start().start(new Move.From(plan.upstream()));
        if (started instanceof MoveResult.Failed failed) {
            Optional<StandbyDiagnosis.Lost> unusable = steps.inspection().unusable(failed);
            return unusable.isPresent() ? applyRemedy(unusable.get(), attempt) : started;
        }
        MoveResult attached = steps.attachment().attach(plan, attempt.scope());
        return attached instanceof MoveResult.Failed
                ? diagnoseFailedAttach(attempt.move(), plan, attached, attempt.scope())
                : finish(attached, plan.upstream(), "");
    }

    private Postgres.Outcome stop() {
        Postgres.Outcome stopped =
                server.postgres().stopCleanly(server.timeouts().shutdown());
        server.observer().observe();
        return stopped;
    }

    private MoveResult clone(String reason, StandbyDiagnosis diagnosis, Attempt attempt)
            throws SQLException, IOException {
        Conninfo upstream = conninfo(attempt.upstream());
        Optional<String> obstacle = clones.mismatch(steps.replicationSettings().forStreaming(upstream));
        if (obstacle.isEmpty() && cluster.decisions().log().view().isPrimary(attempt.upstream())) {
            obstacle = checkpoints.primaryInRecovery(upstream, name(attempt.upstream()));
        }
        obstacle = obstacle.isPresent() ? obstacle : steps.rebuild().obstacle(upstream);
        if (obstacle.isPresent()) {
            return MoveResult.failed(reason + "; " + obstacle.get());
        }
        LOG.info("Cloning this node again: {}", reason);
        Postgres.Outcome stopped = stop();
        if (!stopped.done() && server.observer().last().state() == ServerState.RUNNING) {
            return MoveResult.failed(stopped.message());
        }
        attempt.plan().ifPresent(plan -> CloneCheck.planDiscard(plan, report));
        Postgres.Outcome copied = steps.rebuild().backup(upstream, cloneFor(reason, diagnosis));
        if (!copied.done()) {
            return MoveResult.failed(copied.message());
        }
        markCloneRequestDone();
        MoveResult started = steps.start().start(new Move.From(attempt.upstream()));
        MoveResult attached = started instanceof MoveResult.Done
                ? steps.attachment()
                        .awaitStreaming(
                                Optional.empty(),
                                upstream,
                                attempt.scope(),
                                server.timeouts().rejoin())
                : started;
        return finish(attached, attempt.upstream(), "");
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
        RequestId request = cluster.decisions()
                .log()
                .orders()
                .pending(Decision.Clone.class)
                .map(Decision.Clone::request)
                .orElse(null);
        if (request != null) {
            server.state().cloned(request);
        }
    }

    private MoveResult finish(MoveResult result, NodeId upstream, String remark) {
        if (result instanceof MoveResult.Done) {
            attempts.succeeded();
            report.rejoined("Rejoined as a standby of " + name(upstream), remark);
        }
        return result;
    }

    private Conninfo conninfo(NodeId node) throws IOException {
        return steps.replicationSettings().conninfoOf(cluster.decisions().log().view(), node);
    }

    private String name(NodeId node) {
        return cluster.decisions().log().view().nameOf(node);
    }
}
