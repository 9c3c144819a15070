package io.pgbaton.failover.decide.phase;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.candidate.LeaseEndProof;
import io.pgbaton.failover.decide.election.ElectionChoice;
import io.pgbaton.failover.decide.election.ElectionCommands;
import io.pgbaton.failover.decide.election.ElectionEvents;
import io.pgbaton.failover.decide.explain.ExplanationBuilder;
import io.pgbaton.failover.decide.lease.LeaseExtension;
import io.pgbaton.failover.decide.membership.Membership;
import io.pgbaton.failover.decide.result.DecisionBuilder;
import io.pgbaton.failover.decide.state.LeaseFinding;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.Condition;
import java.time.Duration;

/// Decides while an election is open. It counts the responses and then chooses a candidate (rule F6), reaffirms the
/// primary (rule F10) or keeps waiting.
public final class WhileFreezing {

    /// How long to wait for the standby that an operator requested before another may be chosen.
    private static final Duration NAMED_PATIENCE = Duration.ofSeconds(2);

    private final Situation situation;
    private final Phase.Freezing freezing;
    private final DecisionBuilder draft;
    private final LeaseFinding lease;
    private final LeaseEndProof leaseEnd;
    private final FreezeAnswers answers;
    private final ElectionEvents events;

    public WhileFreezing(Situation situation, Phase.Freezing freezing, DecisionBuilder draft) {
        this.situation = situation;
        this.freezing = freezing;
        this.draft = draft;
        this.lease = situation.lease();
        this.leaseEnd = LeaseEndProof.to(situation, freezing);
        this.answers = FreezeAnswers.count(situation, freezing.next()).admitted(situation, leaseEnd);
        this.events = new ElectionEvents(situation, freezing, answers, draft);
    }

    public void decide() {
        if (cameBack()) {
            ElectionCommands.reaffirm(situation, draft, freezing);
            draft.explain(new ExplanationBuilder(situation, freezing, answers).reaffirmed());
            return;
        }
        if (isPromisedAway()) {
            askForNewerTerm();
            return;
        }
        if (freezing.cause() == Reason.FAILED_OVER_LATELY && !FailoverHold.limitsFlapping(situation)) {
            // the limit expired or was acknowledged before the old primary answered: any node may be chosen
            Reason cause = Reason.PRIMARY_RELEASED;
            draft.phase(
                    new Phase.Freezing(freezing.next(), cause, freezing.released(), null),
                    new DecisionBuilder.Why(cause, "minimum-failover-interval no longer applies"));
            return;
        }
        SilenceProof.prove(situation, draft, lease);
        events.tellStartOnce(lease, mayChoose() && leaseEnd.extendedBy().isEmpty());
        noteFirstPromise();
        new LeaseExtension(situation).startGracePeriod(draft);
        if (!mayChoose()) {
            waitOn();
        } else if (leaseEnd.extendedBy().isPresent()) {
            events.reportLeaseExtensionOnce(leaseEnd.extendedBy().get());
            ElectionCommands.askAgain(situation, draft, freezing);
        } else {
            new ElectionChoice(situation, freezing, answers, draft).choose(leaseEnd);
        }
        Membership.succeed(situation, draft);
    }

    /// Whether the primary has reported since the election opened and is still writable and not fenced. A stored
    /// release is final.
    private boolean cameBack() {
        boolean heardSince = situation
                .of(situation.primary())
                .heard()
                .filter(heard -> heard.at().compareTo(situation.state().memory().phaseSince()) > 0)
                .filter(heard -> heard.condition() == Condition.WRITABLE)
                .isPresent();
        return heardSince
                && !freezing.released()
                && lease instanceof LeaseFinding.Running
                && !situation.of(situation.primary()).isDuplicate(situation.moment());
    }

    /// Whether the lease has ended (rule F6) and all responses are in or the timeout has expired (rule F4). A
    /// standby that is still in contact with the primary is waited for as long as one that has not responded. One
    /// promise is enough (rule F3).
    private boolean mayChoose() {
        if (!freezing.released() && !lease.isOver() && !LeaseEndProof.hasCandidateStepped(situation, freezing)) {
            return false;
        }
        return answers.isComplete() || (!answers.isEmpty() && hasWaitedForOthers());
    }

    /// The election may have been open for long before the first standby lost the primary. The others get a full
    /// timeout from that point.
    private boolean hasWaitedForOthers() {
        Milestone first = Milestone.of(Milestone.Kind.FIRST_PROMISE);
        return situation.phaseLasted(patience())
                && (answers.alive().isEmpty() || (situation.isMarked(first) && situation.isDue(first, patience())));
    }

    /// Whether a node that was unavailable when this election opened had promised a later term, in an election that
    /// had no result. It can never promise this term (rule S2).
    private boolean isPromisedAway() {
        return situation.nextTerm().isAbove(freezing.next().next());
    }

    private void askForNewerTerm() {
        Phase.Freezing newer =
                new Phase.Freezing(situation.nextTerm(), freezing.cause(), freezing.released(), freezing.switchover());
        draft.phase(
                newer,
                new DecisionBuilder.Why(
                        freezing.cause(), "A term above " + freezing.next() + " was already promised; opening a new election"));
        ElectionCommands.sendFreeze(situation, draft, newer);
    }

    private void noteFirstPromise() {
        Milestone first = Milestone.of(Milestone.Kind.FIRST_PROMISE);
        if (!answers.isEmpty() && !situation.isMarked(first)) {
            draft.mark(first);
            draft.mark(Milestone.of(Milestone.Kind.ANSWERED));
        }
    }

    private Duration patience() {
        NodeId named =
                freezing.switchover() == null ? null : freezing.switchover().to();
        Duration election = situation.rules().timeouts().election();
        boolean waitsForNamed = named != null && !answers.hasPromised(named);
        return waitsForNamed && election.compareTo(NAMED_PATIENCE) < 0 ? NAMED_PATIENCE : election;
    }

    private void waitOn() {
        if (!freezing.released() && lease instanceof LeaseFinding.Released) {
            // notify the standbys, so that none waits because of recent contact with the primary (rule F3)
            Phase.Freezing released =
                    new Phase.Freezing(freezing.next(), freezing.cause(), true, freezing.switchover());
            draft.phase(
                    released,
                    new DecisionBuilder.Why(Reason.PRIMARY_RELEASED, situation.primaryName() + " released its lease"));
            ElectionCommands.sendFreeze(situation, draft, released);
            return;
        }
        if (!answers.alive().isEmpty()) {
            events.tellUnreachableOnce();
        } else if (answers.isEmpty()
                && situation.phaseLasted(situation.rules().timeouts().election())) {
            events.refuseOnce(Reason.NO_CANDIDATE, events.silence());
        }
        // an agent responds to every freeze, so a lost response costs one second instead of a new election
        ElectionCommands.askAgain(situation, draft, freezing);
    }
}
