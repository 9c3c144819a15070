package io.pgbaton.agent.act.rejoin;

import io.pgbaton.agent.act.context.ClusterContext;
import io.pgbaton.agent.act.context.MoveResult;
import io.pgbaton.agent.act.context.MoveScope;
import io.pgbaton.agent.act.context.ServerContext;
import io.pgbaton.agent.act.upkeep.ReplicationSettings;
import io.pgbaton.agent.config.Conninfo;
import io.pgbaton.agent.moves.Move;
import io.pgbaton.agent.observe.Observation;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.remedy.RejoinRecord;
import io.pgbaton.agent.remedy.Remedies;
import io.pgbaton.agent.remedy.Remedy;
import io.pgbaton.agent.remedy.StandbyDiagnosis;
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

/// Rejoins a server that is not streaming, by applying the [Remedies] for its diagnosis until it streams again
/// (rule R2).
final class RejoinProcedure {

    private static final Logger LOG = LoggerFactory.getLogger(RejoinProcedure.class);

    /// How often to check whether the upstream can provide the next WAL.
    private static final long BESIDE_MILLIS = 1_000;

    private static final String HALF_REBUILT = "half rebuilt";

    private final ServerContext server;
    private final ClusterContext cluster;
    private final Steps steps;
    private final RejoinAttempts trials;
    private final CheckpointWait checkpoints;
    private final RejoinReport report;

    /// The collaborators of the procedure. `start` starts the server with a given upstream.
    record Steps(
            ReplicationSettings replicationSettings,
            TimelineComparison timelines,
            UpstreamAttachment attachment,
            StandbyInspection inspection,
            DataDirectoryRebuild rebuild,
            Start start) {}

    interface Start {
        MoveResult once(Move.Source source);
    }

    /// One rejoin attempt: its upstream and what is known about the upstream's timeline history.
    private record Attempt(Move.Rejoin move, Optional<TimelineComparison.Plan> plan, MoveScope scope) {
        NodeId upstream() {
            return move.upstream();
        }
    }

    RejoinProcedure(
            ServerContext server, ClusterContext cluster, Steps steps, RejoinAttempts trials, RejoinReport report) {
        this.server = server;
        this.cluster = cluster;
        this.steps = steps;
        this.trials = trials;
        this.checkpoints = new CheckpointWait(server);
        this.report = report;
    }

    MoveResult comeBack(Move.Rejoin move, MoveScope scope) throws SQLException, IOException {
        Attempt attempt = new Attempt(move, Optional.empty(), scope);
        if (server.state().halfRebuilt()) {
            return carryOut(new StandbyDiagnosis.Lost(HALF_REBUILT, "the data directory is only partially rebuilt"), attempt);
        }
        if (server.observer().last().state() == ServerState.STARTING) {
            Optional<StandbyDiagnosis> missing = steps.attachment().missingAtStart(move.upstream(), scope);
            if (scope.isOver()) {
                return MoveResult.GAVE_WAY;
            }
            return missing.isPresent()
                    ? carryOut(missing.get(), attempt)
                    : MoveResult.failed("recovery is waiting for WAL that " + name(move.upstream()) + " still has");
        }
        MoveResult readable = server.observer().last().state() == ServerState.RUNNING
                ? MoveResult.DONE
                : steps.start().once(new Move.Nobody());
        if (readable instanceof MoveResult.Failed failed) {
            Optional<StandbyDiagnosis.Lost> unusable = steps.inspection().unusable(failed);
            return unusable.isPresent() ? carryOut(unusable.get(), attempt) : readable;
        }
        if (!new LocalWalEnd(server.observer()).reached(server.patience().rejoin(), scope::isOver)) {
            return scope.isOver()
                    ? MoveResult.GAVE_WAY
                    : MoveResult.failed("recovery did not finish within node_rejoin_timeout");
        }
        Optional<TimelineComparison.Plan> plan =
                steps.timelines().plan(new TimelineComparison.Target(move.upstream(), false), scope);
        return plan.isEmpty() ? MoveResult.GAVE_WAY : comeBack(move, plan.get(), scope);
    }

    /// Continues with a server that is running and has replayed all of its local WAL.
    MoveResult comeBack(Move.Rejoin move, TimelineComparison.Plan plan, MoveScope scope)
            throws SQLException, IOException {
        StandbyDiagnosis finding = steps.inspection().inspect(plan, scope);
        return scope.isOver() ? MoveResult.GAVE_WAY : carryOut(finding, new Attempt(move, Optional.of(plan), scope));
    }

    /// Called when the server failed to stream from the plan's upstream. Applies a remedy if the upstream lacks the
    /// required WAL.
    MoveResult afterAll(Move.Rejoin move, TimelineComparison.Plan plan, MoveResult notAttached, MoveScope scope)
            throws SQLException, IOException {
        Optional<StandbyDiagnosis> missing = steps.attachment().missingNow(plan, scope);
        return missing.isPresent() && !scope.isOver()
                ? carryOut(missing.get(), new Attempt(move, Optional.of(plan), scope))
                : notAttached;
    }

    MoveResult carryOut(StandbyDiagnosis finding, Move.Rejoin move, MoveScope scope) throws SQLException, IOException {
        return carryOut(finding, new Attempt(move, Optional.empty(), scope));
    }

    private MoveResult carryOut(StandbyDiagnosis finding, Attempt attempt) throws SQLException, IOException {
        Remedies.Means means = new Remedies.Means(
                attempt.move().cloneAllowed(), server.directory().path().toString(), trials.millisSinceClone());
        return switch (Remedies.next(finding, trials.tried(), means)) {
            case Remedy.Follow _ -> followed(attempt);
            case Remedy.FollowFirst(NodeId primary, String why) -> followedFirst(primary, why, attempt);
            case Remedy.Rewind _ -> rewound((StandbyDiagnosis.Diverged) finding, attempt);
            case Remedy.CloneAnew(String why) -> clone(why, finding, attempt);
            case Remedy.Wait(long _, String why) ->
                MoveResult.failed(finding instanceof StandbyDiagnosis.Lost ? why + trials.lastFailure() : why);
            case Remedy.AskPerson(String why) -> MoveResult.failed(why);
        };
    }

    private MoveResult followed(Attempt attempt) throws SQLException, IOException {
        TimelineComparison.Plan plan = attempt.plan().orElseThrow();
        MoveResult attached = steps.attachment().attach(plan, attempt.scope());
        return attached instanceof MoveResult.Failed
                ? afterAll(attempt.move(), plan, attached, attempt.scope())
                : back(attached, attempt.upstream(), "");
    }

    /// Streams from the primary until the upstream can provide the next WAL, which is rechecked periodically (see
    /// [StandbyMoves#follow]).
    private MoveResult followedFirst(NodeId primary, String why, Attempt attempt) throws SQLException, IOException {
        ClusterView view = cluster.decisions().log().view();
        Observation seen = server.observer().look();
        if (seen.streams()
                && StandbyMoves.upstreamOf(seen, view).filter(primary::equals).isPresent()) {
            return new MoveResult.Again(BESIDE_MILLIS);
        }
        MoveResult attached = attempt.plan().isPresent()
                ? steps.attachment().attach(attempt.plan().get().by(primary), attempt.scope())
                : steps.attachment().attachAtStart(primary, attempt.scope());
        return back(attached, primary, why + "; catching up from the primary first");
    }

    private MoveResult rewound(StandbyDiagnosis.Diverged finding, Attempt attempt) throws SQLException, IOException {
        TimelineComparison.Plan plan = attempt.plan().orElseThrow();
        Optional<String> unready = checkpoints
                .unready(
                        conninfo(plan.source()),
                        name(plan.source()),
                        plan.course().timeline(),
                        attempt.scope())
                .or(steps.rebuild()::tooMuchOfItsOwn);
        if (attempt.scope().isOver()) {
            return MoveResult.GAVE_WAY;
        }
        if (unready.isPresent()) {
            return MoveResult.failed(unready.get());
        }
        Postgres.Outcome stopped = stop();
        if (!stopped.done()) {
            return MoveResult.failed(stopped.words());
        }
        report.plan(finding.divergence());
        trials.rewinding(finding);
        Postgres.Outcome rewound =
                steps.rebuild().rewind(conninfo(plan.source()), plan.course().timeline());
        if (!rewound.done()) {
            return carryOut(new StandbyDiagnosis.Lost("no rewind", rewound.words()), attempt);
        }
        MoveResult started = steps.start().once(new Move.From(plan.upstream()));
        if (started instanceof MoveResult.Failed failed) {
            Optional<StandbyDiagnosis.Lost> unusable = steps.inspection().unusable(failed);
            return unusable.isPresent() ? carryOut(unusable.get(), attempt) : started;
        }
        MoveResult attached = steps.attachment().attach(plan, attempt.scope());
        return attached instanceof MoveResult.Failed
                ? afterAll(attempt.move(), plan, attached, attempt.scope())
                : back(attached, plan.upstream(), "");
    }

    private Postgres.Outcome stop() {
        Postgres.Outcome stopped =
                server.postgres().stopCleanly(server.patience().shutdown());
        server.observer().look();
        return stopped;
    }

    private MoveResult clone(String why, StandbyDiagnosis finding, Attempt attempt) throws SQLException, IOException {
        Conninfo upstream = conninfo(attempt.upstream());
        Optional<String> obstacle = steps.rebuild().obstacle(upstream);
        if (obstacle.isPresent()) {
            return MoveResult.failed(why + "; " + obstacle.get());
        }
        LOG.info("Cloning this node again: {}", why);
        Postgres.Outcome stopped = stop();
        if (!stopped.done() && server.observer().last().state() == ServerState.RUNNING) {
            return MoveResult.failed(stopped.words());
        }
        attempt.plan().ifPresent(this::planDiscard);
        Postgres.Outcome copied = steps.rebuild().backup(upstream, cloneFor(why, finding));
        if (!copied.done()) {
            return MoveResult.failed(copied.words());
        }
        cloneCarriedOut();
        MoveResult started = steps.start().once(new Move.From(attempt.upstream()));
        MoveResult attached = started instanceof MoveResult.Done
                ? steps.attachment()
                        .until(
                                Optional.empty(),
                                upstream,
                                attempt.scope(),
                                server.patience().rejoin())
                : started;
        return back(attached, attempt.upstream(), "");
    }

    private void planDiscard(TimelineComparison.Plan plan) {
        if (plan.taken().isPresent()) {
            // positions on two timelines with the same number cannot be compared
            report.plan(RejoinRecord.Discard.UNKNOWN);
        } else {
            plan.divergence().ifPresentOrElse(report::plan, () -> report.plan(RejoinRecord.Discard.NOTHING));
        }
    }

    /// A clone that repeats an interrupted one keeps the original cause.
    private RejoinRecord.Rebuild cloneFor(String why, StandbyDiagnosis finding) {
        RejoinRecord.Rebuild last = report.lastRebuild();
        if (finding.cause().equals(HALF_REBUILT) && last.method() == RejoinRecord.Method.CLONE) {
            return last;
        }
        String reason = finding.cause().equals(Reason.TIMELINE_TAKEN.name()) ? finding.cause() : "";
        return new RejoinRecord.Rebuild(RejoinRecord.Method.CLONE, why, reason);
    }

    /// Marks a pending clone request as done. A previous agent process may have started that clone.
    private void cloneCarriedOut() throws IOException {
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

    private MoveResult back(MoveResult result, NodeId upstream, String remark) {
        if (result instanceof MoveResult.Done) {
            trials.arrived();
            report.rejoined("Rejoined as a standby of " + name(upstream), remark);
        }
        return result;
    }

    private Conninfo conninfo(NodeId node) throws IOException {
        return steps.replicationSettings().known(cluster.decisions().log().view(), node);
    }

    private String name(NodeId node) {
        return cluster.decisions().log().view().nameOf(node);
    }
}
