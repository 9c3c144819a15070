package io.pgbaton.failover.decide;

import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.failover.decide.election.ElectionCommands;
import io.pgbaton.failover.decide.request.Poolers;
import io.pgbaton.failover.decide.request.SwitchoverStart;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SwitchoverEvents;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.evidence.NodeCondition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Decides while a switchover stops the primary. The poolers pause their clients first, and then the primary is
/// fenced. The election opens when the primary releases its lease or goes silent.
public final class WhileStopping {

    private static final Duration FENCE_RESEND_INTERVAL = Duration.ofSeconds(2);

    /// Covers the time between two checkpoints, in which the primary reports no progress.
    private static final Duration CHECKPOINT_GAP = Duration.ofSeconds(5);
    /// How long open transactions in a pooler have to finish. New transactions wait for the same time.
    private static final Duration POOLER_PAUSE_TIMEOUT = Duration.ofSeconds(5);

    /// A shutdown cannot be aborted, and the pooler on the primary's host may already have stopped.
    private static final Duration POOLER_PAUSE_AT_SHUTDOWN = Duration.ofSeconds(1);

    private final Situation situation;
    private final Phase.Stopping stopping;
    private final DecisionBuilder draft;

    public WhileStopping(Situation situation, Phase.Stopping stopping, DecisionBuilder draft) {
        this.situation = situation;
        this.stopping = stopping;
        this.draft = draft;
    }

    public void decide() {
        LeaseStatus lease = situation.lease();
        switch (lease) {
            case LeaseStatus.Released _ -> {
                SwitchoverEvents.step(
                        draft,
                        stopping.switchover(),
                        situation.primaryName() + " has stopped and released term "
                                + situation.view().term());
                open(new Phase.Freezing(
                        situation.nextTerm(), Reason.SWITCHOVER_REQUESTED, true, stopping.switchover()));
            }
            case LeaseStatus.Lapsed _, LeaseStatus.NeverBegan _ ->
                open(new Phase.Freezing(situation.nextTerm(), Reason.PRIMARY_SILENT, false, stopping.switchover()));
            case LeaseStatus.Unproven _ -> draft.proveSilence(lease);
            case LeaseStatus.Running _ -> waitForRelease();
        }
    }

    private void open(Phase.Freezing freezing) {
        ElectionCommands.open(
                situation,
                draft,
                freezing,
                situation.primaryName() + ": " + freezing.cause().meaning());
        markOutageStart();
    }

    /// Poolers pause their clients at the start of the switchover, while the primary is still writable.
    private void markOutageStart() {
        Milestone started = Milestone.of(Milestone.Kind.SWITCHOVER_STARTED);
        Optional<MonotonicTime> since = situation.state().memory().when(started);
        if (since.isEmpty()) {
            draft.mark(Milestone.of(Milestone.Kind.OUTAGE_START_UNKNOWN));
        } else if (new Poolers(situation).exist()) {
            draft.mark(Milestone.of(Milestone.Kind.SUSPECTED), since.get());
        }
        draft.clear(started);
    }

    private void waitForRelease() {
        boolean fenceSent = situation.isMarked(Milestone.of(Milestone.Kind.FENCE_SENT));
        if (!fenceSent) {
            waitForPoolers();
            return;
        }
        Duration timeout = situation.rules().timeouts().switchover();
        boolean checkpointing = situation
                .of(situation.primary())
                .heartbeat()
                .map(heartbeat -> heartbeat.server().progress())
                .filter(progress -> progress.advancedWithin(timeout))
                .isPresent();
        Milestone advanced = Milestone.of(Milestone.Kind.WORK_ADVANCED);
        if (checkpointing && situation.isDue(advanced, CHECKPOINT_GAP.dividedBy(2))) {
            draft.mark(advanced);
        }
        boolean timedOut =
                situation.phaseLasted(timeout) && !checkpointing && situation.isDue(advanced, CHECKPOINT_GAP);
        if (timedOut && isWritable()) {
            abort(
                    Reason.SWITCHOVER_TIMED_OUT,
                    situation.primaryName() + " is still writable after " + timeout.toSeconds() + " s");
        } else if (!timedOut && situation.isDue(Milestone.of(Milestone.Kind.FENCE_SENT), FENCE_RESEND_INTERVAL)) {
            SwitchoverStart.fence(situation, draft);
        }
    }

    /// An instance that took over does not know whether the fence was sent, so it may check paused poolers again.
    private void waitForPoolers() {
        List<String> open =
                new Poolers(situation).notPaused(stopping.switchover().request());
        if (open.isEmpty()) {
            if (new Poolers(situation).exist()) {
                SwitchoverEvents.step(draft, stopping.switchover(), "The poolers have paused their clients");
            }
            SwitchoverStart.fence(situation, draft);
        } else if (ElectionInitiator.isShutdown(stopping.switchover())
                && situation.phaseLasted(POOLER_PAUSE_AT_SHUTDOWN)) {
            SwitchoverStart.fence(situation, draft);
        } else if (situation.phaseLasted(POOLER_PAUSE_TIMEOUT) && isWritable()) {
            abort(
                    Reason.POOLER_NOT_PAUSED,
                    "the PgBouncer of " + String.join(", ", open) + " was not paused within "
                            + POOLER_PAUSE_TIMEOUT.toSeconds() + " s"
                            + new Poolers(situation).problems());
        }
    }

    /// A switchover cannot be aborted once the primary has begun to stop. It will release its lease or go silent.
    private boolean isWritable() {
        return situation.of(situation.primary()).is(NodeCondition.WRITABLE);
    }

    private void abort(Reason reason, String why) {
        draft.clear(Milestone.of(Milestone.Kind.SWITCHOVER_STARTED));
        draft.phase(new Phase.Steady(), new DecisionBuilder.Justification(reason, why));
        draft.emit(EventDraft.of(
                        EventKind.REQUEST_FAILED,
                        "Switchover failed and " + situation.primaryName() + " stays primary: " + why)
                .failed()
                .because(reason)
                .forRequest(stopping.switchover().request()));
    }
}
