package io.pgbaton.agent.rejoin;

import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.decide.Repair;
import io.pgbaton.agent.decide.RepairPolicy;
import io.pgbaton.agent.decide.StandbyDiagnosis;
import io.pgbaton.agent.health.Observation;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.move.MoveScope;
import io.pgbaton.agent.move.ServerContext;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;

/// Rejoins a server that is not streaming, by applying the [RepairPolicy] for its diagnosis until it streams again
/// (rule R2).
final class RejoinProcedure {

    /// How often to check whether the upstream can provide the next WAL.
    private static final long UPSTREAM_RECHECK_MILLIS = 1_000;

    private final ServerContext server;
    private final ClusterContext cluster;
    private final Steps steps;
    private final RejoinAttempts attempts;
    private final CheckpointWait checkpoints;
    private final CloneCheck clones;
    private final RejoinReport report;

    /// The collaborators of the procedure. `start` starts the server with a given upstream.
    record Steps(
            TimelineComparison timelines,
            UpstreamAttachment attachment,
            MissingWalCheck wal,
            StandbyInspection inspection,
            DataDirectoryRebuild rebuild,
            Starter start) {}

    interface Starter {
        MoveResult start(Move.Source source);
    }

    /// One rejoin attempt: its upstream and what is known about the upstream's timeline history.
    record Attempt(Move.Rejoin move, Optional<TimelineComparison.Plan> plan, MoveScope scope) {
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
                    new StandbyDiagnosis.Lost(
                            RejoinByClone.HALF_REBUILT, "the data directory is only partially rebuilt"),
                    attempt);
        }
        if (isRecovering()) {
            return resumeRecovery(attempt);
        }
        MoveResult readable = server.observer().last().state() == ServerState.RUNNING
                ? MoveResult.DONE
                : steps.start().start(new Move.NoUpstream());
        if (readable instanceof MoveResult.Failed failed) {
            Optional<StandbyDiagnosis.Lost> unusable = steps.inspection().unusable(failed);
            return unusable.isPresent() ? applyRemedy(unusable.get(), attempt) : readable;
        }
        if (isRecovering()) {
            return MoveResult.RECOVERING;
        }
        if (!new LocalWalEnd(server).await(server.timeouts().rejoin(), scope::isCancelled)) {
            return scope.isCancelled()
                    ? MoveResult.PREEMPTED
                    : MoveResult.failed("recovery made no progress within node_rejoin_timeout; see the server log, or "
                            + RepairPolicy.REINIT_ADVICE);
        }
        Optional<TimelineComparison.Plan> plan =
                steps.timelines().plan(new TimelineComparison.Target(move.upstream(), false), scope);
        return plan.isEmpty()
                ? MoveResult.PREEMPTED
                : applyRemedy(steps.inspection().inspect(plan.get(), scope), move, plan.get(), scope);
    }

    private boolean isRecovering() {
        return server.observer().last().state() == ServerState.STARTING;
    }

    /// Handles a server that waits for WAL before it accepts connections. The node from which it was rewound or
    /// cloned may have failed since.
    private MoveResult resumeRecovery(Attempt attempt) throws SQLException, IOException {
        boolean hasUpstream = !server.directory()
                .autoConf()
                .get("primary_conninfo")
                .orElse("")
                .isEmpty();
        boolean mayStream = hasUpstream
                || (attempts.tried().isRewound() && !steps.timelines().isInDoubt());
        Optional<StandbyDiagnosis> missing =
                steps.wal().missingWalAtStartup(attempt.upstream(), mayStream, attempt.scope());
        if (attempt.scope().isCancelled()) {
            return MoveResult.PREEMPTED;
        }
        if (missing.isPresent()) {
            return applyRemedy(missing.get(), attempt);
        }
        MoveResult attached = mayStream && !steps.timelines().isInDoubt()
                ? steps.attachment().attachAtStart(attempt.upstream(), attempt.scope())
                : MoveResult.RECOVERING;
        return attached instanceof MoveResult.Retry && steps.wal().startupWaitMillis() > 0
                ? MoveResult.failed("recovery is waiting for WAL that " + name(attempt.upstream())
                        + " still has; see the server log, or " + RepairPolicy.REINIT_ADVICE)
                : finish(attached, attempt.upstream(), "");
    }

    /// Repairs a running server whose timelines were compared in `plan`.
    MoveResult applyRemedy(StandbyDiagnosis diagnosis, Move.Rejoin move, TimelineComparison.Plan plan, MoveScope scope)
            throws SQLException, IOException {
        return scope.isCancelled()
                ? MoveResult.PREEMPTED
                : applyRemedy(diagnosis, new Attempt(move, Optional.of(plan), scope));
    }

    /// Called when the server failed to stream from the plan's upstream. Applies a remedy if the upstream lacks the
    /// required WAL.
    MoveResult diagnoseFailedAttach(
            Move.Rejoin move, TimelineComparison.Plan plan, MoveResult notAttached, MoveScope scope)
            throws SQLException, IOException {
        Optional<StandbyDiagnosis> missing = steps.wal().missingWalAfterAttempt(plan, scope);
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
            case Repair.Reclone(String reason) ->
                finish(
                        new RejoinByClone(server, cluster, steps, clones, report).run(reason, diagnosis, attempt),
                        attempt.upstream(),
                        "");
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
        ClusterView view = cluster.view();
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
        ClusterView view = cluster.view();
        CopySource source = new CopySource(server, cluster.decisions(), plan.source());
        Optional<String> notReady = checkpoints
                .sourceNotReady(
                        source.conninfo(), name(plan.source()), plan.positions().timeline(), attempt.scope())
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
        report.plan(steps.timelines().discarded(plan));
        attempts.rewinding(diagnosis);
        Postgres.Outcome rewound = steps.rebuild().rewind(source, plan, attempt.scope());
        if (!rewound.done() && (attempt.scope().isCancelled() || source.isObsolete())) {
            return MoveResult.PREEMPTED;
        }
        if (!rewound.done()) {
            return applyRemedy(new StandbyDiagnosis.Lost("no rewind", rewound.message()), attempt);
        }
        steps.timelines().recordRewind(view, plan.positions().timeline());
        MoveResult started = steps.start().start(new Move.From(plan.upstream()));
        if (started instanceof MoveResult.Failed failed) {
            Optional<StandbyDiagnosis.Lost> unusable = steps.inspection().unusable(failed);
            return unusable.isPresent() ? applyRemedy(unusable.get(), attempt) : started;
        }
        MoveResult attached =
                isRecovering() ? MoveResult.RECOVERING : steps.attachment().attach(plan, attempt.scope());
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

    private MoveResult finish(MoveResult result, NodeId upstream, String remark) {
        if (result instanceof MoveResult.Done) {
            attempts.succeeded();
            report.rejoined("Rejoined as a standby of " + name(upstream), remark);
        }
        return result;
    }

    private String name(NodeId node) {
        return cluster.view().nameOf(node);
    }
}
