package io.pgbaton.failover.decide;

import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.candidate.LeaseEndProof;
import io.pgbaton.failover.decide.election.ElectionChoice;
import io.pgbaton.failover.decide.election.ElectionCommands;
import io.pgbaton.failover.decide.election.ElectionEvents;
import io.pgbaton.failover.decide.election.ExplanationBuilder;
import io.pgbaton.failover.decide.election.RecoveryWait;
import io.pgbaton.failover.decide.membership.Membership;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.LeaseExtension;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.time.Duration;

/// Decides while an election is open. It counts the responses and then chooses a candidate (rule F6), reaffirms the
/// primary (rule F10) or keeps waiting.
public final class WhileFreezing {

    /// How long to wait for the standby that an operator requested before the old primary may resume.
    private static final Duration REQUESTED_NODE_TIMEOUT = Duration.ofSeconds(2);

    /// How long to wait for the first response before operators are alerted. It allows for one repeated freeze.
    private static final Duration FIRST_RESPONSE_TIMEOUT = Duration.ofSeconds(2);

    private final Situation situation;
    private final Phase.Freezing freezing;
    private final DecisionBuilder draft;
    private final LeaseStatus lease;
    private final LeaseEndProof leaseEnd;
    private final FreezeAnswers answers;
    private final ElectionEvents events;
    private final RecoveryWait recovery;

    public WhileFreezing(Situation situation, Phase.Freezing freezing, DecisionBuilder draft) {
        this.situation = situation;
        this.freezing = freezing;
        this.draft = draft;
        this.lease = situation.lease();
        this.leaseEnd = LeaseEndProof.of(situation, freezing);
        this.answers = FreezeAnswers.count(situation, freezing.next());
        this.recovery = new RecoveryWait(situation, freezing, answers);
        this.events = new ElectionEvents(situation, freezing, answers, draft);
    }

    public void decide() {
        if (cameBack()) {
            ElectionCommands.reaffirm(situation, draft, freezing);
            draft.explain(new ExplanationBuilder(situation, freezing, answers).reaffirmed());
            return;
        }
        if (isNewerTermPromised()) {
            reopenWithNewerTerm();
            return;
        }
        if (ElectionInitiator.isResumption(freezing)
                && FailoverHold.of(situation).isEmpty()) {
            Reason cause = Reason.PRIMARY_RELEASED;
            draft.phase(
                    new Phase.Freezing(freezing.next(), cause, freezing.released(), null),
                    new DecisionBuilder.Justification(
                            cause, situation.primaryName() + " has not resumed, and any node can be chosen"));
            return;
        }
        draft.proveSilence(lease);
        events.emitStartOnce(lease, mayChoose() && leaseEnd.extendedBy().isEmpty());
        markFirstPromise();
        recovery.track(draft);
        new LeaseExtension(situation).startGracePeriod(draft);
        if (!mayChoose()) {
            keepWaiting();
        } else if (leaseEnd.extendedBy().isPresent()) {
            events.reportLeaseExtension(leaseEnd.extendedBy().get());
            ElectionCommands.resendFreeze(situation, draft, freezing);
        } else {
            new ElectionChoice(situation, freezing, answers, leaseEnd, draft).choose();
        }
        if (!draft.hasChange() && (freezing.released() || lease.hasEnded())) {
            events.reportRecovery(recovery.nodes());
        }
        events.reportLongWait();
        Membership.replaceAgents(situation, draft);
    }

    /// Whether the primary has reported since the election opened and is still writable and not fenced. A stored
    /// release is final.
    private boolean cameBack() {
        boolean reportedSince = situation
                .of(situation.primary())
                .lastHeartbeat()
                .filter(last -> last.at().compareTo(situation.state().memory().phaseSince()) > 0)
                .filter(last -> last.condition() == NodeCondition.WRITABLE)
                .isPresent();
        return reportedSince
                && !freezing.released()
                && lease instanceof LeaseStatus.Running
                && !situation.of(situation.primary()).isDuplicate(situation.moment());
    }

    /// Whether the lease has ended (rule F6) and all responses are in or the timeout has expired (rule F4). A
    /// standby that is still in contact with the primary is waited for as long as one that has not responded. One
    /// promise is enough (rule F3).
    private boolean mayChoose() {
        if (!freezing.released() && !lease.hasEnded() && !LeaseEndProof.hasCandidateSteppedDown(situation, freezing)) {
            return false;
        }
        return !recovery.delaysChoice() && (answers.isComplete() || (!answers.isEmpty() && hasWaitedForOthers()));
    }

    /// The first promise may come long after the election opened, because Kafka was slow or the standbys were still
    /// in contact with the primary. Standbys that can still respond get a full timeout from that point.
    private boolean hasWaitedForOthers() {
        Milestone first = Milestone.of(Milestone.Kind.FIRST_PROMISE);
        boolean awaited = !answers.alive().isEmpty()
                || !answers.pending().isEmpty()
                || answers.missing().stream().anyMatch(this::isRunningStandby);
        return situation.phaseLasted(responseTimeout())
                && (!awaited || (situation.isMarked(first) && situation.isDue(first, responseTimeout())));
    }

    private boolean isRunningStandby(NodeId node) {
        NodeEvidence standby = situation.of(node);
        return situation.isReporting(node)
                && (standby.is(NodeCondition.STREAMING) || standby.is(NodeCondition.DETACHED));
    }

    /// Whether a node that was unavailable when this election opened had promised a later term, in an election that
    /// had no result. It can never promise this term (rule S2).
    private boolean isNewerTermPromised() {
        return situation.nextTerm().isAbove(freezing.next().next());
    }

    private void reopenWithNewerTerm() {
        Phase.Freezing newer =
                new Phase.Freezing(situation.nextTerm(), freezing.cause(), freezing.released(), freezing.switchover());
        draft.phase(
                newer,
                new DecisionBuilder.Justification(
                        freezing.cause(),
                        "A term above " + freezing.next() + " was already promised; opening a new election"));
        ElectionCommands.sendFreeze(situation, draft, newer);
    }

    private void markFirstPromise() {
        Milestone first = Milestone.of(Milestone.Kind.FIRST_PROMISE);
        if (!answers.isEmpty() && !situation.isMarked(first)) {
            draft.mark(first);
            draft.mark(Milestone.of(Milestone.Kind.ANSWERED));
        }
    }

    private Duration responseTimeout() {
        NodeId requested =
                freezing.switchover() == null ? null : freezing.switchover().to();
        Duration election = situation.rules().timeouts().election();
        boolean waitsForRequested = requested != null && !answers.hasPromised(requested);
        return waitsForRequested && election.compareTo(REQUESTED_NODE_TIMEOUT) < 0 ? REQUESTED_NODE_TIMEOUT : election;
    }

    private void keepWaiting() {
        if (!freezing.released() && lease instanceof LeaseStatus.Released) {
            // notify the standbys, so that none waits because of recent contact with the primary (rule F3)
            Phase.Freezing released =
                    new Phase.Freezing(freezing.next(), freezing.cause(), true, freezing.switchover());
            draft.phase(
                    released,
                    new DecisionBuilder.Justification(
                            Reason.PRIMARY_RELEASED, situation.primaryName() + " released its lease"));
            ElectionCommands.sendFreeze(situation, draft, released);
            return;
        }
        if (!answers.alive().isEmpty()) {
            events.emitUnreachableOnce();
        } else if (answers.isEmpty()
                && recovery.nodes().isEmpty()
                && situation.phaseLasted(situation.rules().timeouts().election())
                && (answers.missing().isEmpty() || situation.phaseLasted(FIRST_RESPONSE_TIMEOUT))) {
            events.refuse(Reason.NO_CANDIDATE, events.describeMissingPromises());
        }
        // an agent responds to every freeze, so a lost response costs one second instead of a new election
        ElectionCommands.resendFreeze(situation, draft, freezing);
    }
}
