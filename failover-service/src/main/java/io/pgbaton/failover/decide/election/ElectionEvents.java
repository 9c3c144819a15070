package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.RankingResult;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.candidate.LeaseEndProof;
import io.pgbaton.failover.decide.state.Blockage;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.LeaseExtension;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Emits the events of an open election, each at most once, and records why the election is waiting.
public final class ElectionEvents {
    private static final Duration PROMISE_SPREAD = Duration.ofMillis(200);

    private final Situation situation;
    private final Phase.Freezing freezing;
    private final FreezeAnswers answers;
    private final DecisionBuilder draft;

    public ElectionEvents(Situation situation, Phase.Freezing freezing, FreezeAnswers answers, DecisionBuilder draft) {
        this.situation = situation;
        this.freezing = freezing;
        this.answers = answers;
        this.draft = draft;
    }

    /// Emits the start of a failover once the loss of the primary is confirmed. Silence alone may be an agent
    /// restart, and a server may recover within its lease. The loss is confirmed by a release, or by the first
    /// standby that has also lost the primary.
    ///
    /// Unless the service is `choosing`, the event waits briefly for the other promises, because its transaction
    /// would delay the promotion.
    public void emitStartOnce(LeaseStatus lease, boolean choosing) {
        Milestone first = Milestone.of(Milestone.Kind.FIRST_PROMISE);
        boolean due = choosing || (situation.isMarked(first) && situation.isDue(first, PROMISE_SPREAD));
        boolean lost = switch (freezing.cause()) {
            case PRIMARY_SILENT -> !answers.promised().isEmpty() && lease.hasEnded() && due;
            case SERVER_CRASHED, SERVER_HUNG -> lease.hasEnded();
            default -> false;
        };
        if (lost && freezing.switchover() == null && !situation.isMarked(Milestone.of(Milestone.Kind.START_REPORTED))) {
            ElectionCommands.emitFailoverStarted(situation, draft, freezing.cause());
        }
    }

    /// Describes why no standby has promised: the electable ones have not responded, or none was electable.
    public String describeMissingPromises() {
        if (!answers.missing().isEmpty()) {
            return "no standby has responded for term " + freezing.next() + "; waiting for " + names(answers.missing());
        }
        List<NodeId> notElectable = situation.view().members().stream()
                .filter(member -> member.profile().kind() == NodeProfile.Kind.SERVER && !member.electable())
                .map(ClusterView.Member::node)
                .filter(node -> !situation.view().isPrimary(node))
                .toList();
        if (!notElectable.isEmpty()
                && situation.isReporting(situation.primary())
                && situation.lease() instanceof LeaseStatus.Released) {
            return "no standby was electable when " + situation.primaryName()
                    + " failed; it resumes when its server has started";
        }
        return notElectable.isEmpty()
                ? "there is no standby"
                : "no standby was electable when " + situation.primaryName()
                        + " was lost; down, detached or priority 0: "
                        + names(notElectable);
    }

    private String names(List<NodeId> nodes) {
        return nodes.stream().map(situation::name).collect(Collectors.joining(", "));
    }

    /// Just after a host fails, its standbys still report recent contact. The event is emitted only if that
    /// persists.
    public void emitUnreachableOnce() {
        Milestone emitted = Milestone.of(Milestone.Kind.UNREACHABLE_REPORTED);
        if (!situation.phaseLasted(situation.rules().lease().dividedBy(2))) {
            return;
        }
        if (answers.alive().stream().allMatch(node -> situation.of(node).isExcused())) {
            refuse(Reason.PRIMARY_MAY_BE_RUNNING, names(answers.alive()) + " was shut down during a Kafka outage");
            return;
        }
        List<NodeId> inContact =
                answers.alive().stream().filter(this::isInContact).toList();
        if (situation.isMarked(emitted) || inContact.isEmpty()) {
            return;
        }
        draft.mark(emitted);
        draft.emit(EventDraft.of(
                        EventKind.PRIMARY_AGENT_UNREACHABLE,
                        "No failover: the agent of " + situation.primaryName()
                                + " is not sending heartbeats, but its host is still in contact with "
                                + names(inContact))
                .about(situation.primary())
                .because(Reason.PRIMARY_AGENT_UNREACHABLE)
                .with("alive", names(inContact)));
    }

    /// An agent that has just started assumes that its predecessor gave a grant, so its response shows no contact.
    private boolean isInContact(NodeId node) {
        NodeEvidence standby = situation.of(node);
        return standby.is(NodeCondition.STREAMING)
                || standby.hasRunFor(situation.rules().lease().multipliedBy(2), situation.moment());
    }

    /// The promises of healthy voters arrive within moments of each other, so only a longer wait is reported.
    public void reportLeaseExtension(Reason reason) {
        Milestone first = Milestone.of(Milestone.Kind.FIRST_PROMISE);
        if (!situation.isMarked(first)
                || !situation.isDue(first, situation.rules().lease().dividedBy(2))) {
            return;
        }
        if (reason != Reason.GRACE_PERIOD) {
            refuse(reason, situation.primaryName() + " is unreachable");
            return;
        }
        // The grace period helps only if it has started, and if a node can be chosen at its end.
        if (reportFailedRequest()) {
            return;
        }
        LeaseExtension extension = new LeaseExtension(situation);
        if (!extension.haveFullRenewalsEnded()) {
            refuse(Reason.PRIMARY_MAY_BE_RUNNING, "none of its electable standbys has promised");
            return;
        }
        if (answers.all().stream().noneMatch(node -> situation.isReporting(node.node()))) {
            refuse(Reason.NO_CANDIDATE, "the nodes that have promised are silent");
            return;
        }
        RankingResult afterward = new ElectionRanking(
                        situation, freezing, answers, new LeaseEndProof(situation, true, Optional.empty()))
                .best();
        if (afterward.chosen().isPresent()
                || (freezing.switchover() != null && freezing.switchover().to() != null)) {
            refuse(reason, "it ends within " + extension.grace().toSeconds() + " s");
        } else {
            refuse(afterward);
        }
    }

    public void reportRecovery(List<NodeId> recovering) {
        boolean lasting = recovering.stream()
                .map(node -> Milestone.of(Milestone.Kind.RECOVERING, node))
                .anyMatch(since -> situation.isMarked(since)
                        && situation.isDue(since, situation.rules().lease()));
        if (lasting) {
            refuse(
                    Reason.IN_CRASH_RECOVERY,
                    "the election ends when these nodes have read their WAL: " + names(recovering));
        }
    }

    public void refuse(Reason reason, String why) {
        refuse(new RankingResult(Optional.empty(), reason, why, List.of()));
    }

    public void refuse(RankingResult ranking) {
        draft.block(new Blockage(
                ranking.reason(),
                ranking.summary(),
                () -> Optional.of(new ExplanationBuilder(situation, freezing, answers)
                        .noneChosen(Explanation.Kind.REFUSED, ranking))));
    }

    /// No other node replaces one that an administrator has named (rule F12), so waiting for a lost one does not help.
    private boolean reportFailedRequest() {
        Optional<String> why = freezing.cause() == Reason.REQUESTED_NODE_FAILED
                ? Optional.of("no other node is promoted automatically")
                : Optional.ofNullable(freezing.switchover())
                        .filter(Phase.Switchover::inEmergency)
                        .map(Phase.Switchover::to)
                        .filter(node -> !situation.isReporting(node))
                        .map(node -> situation.name(node) + " is silent");
        why.ifPresent(evidence -> refuse(Reason.REQUESTED_NODE_FAILED, evidence));
        return why.isPresent();
    }

    /// Covers the waits that end with a timeout, if they last. A primary that still streams has its own event.
    public void reportLongWait() {
        boolean lasting = situation.phaseLasted(situation.rules().lease().multipliedBy(2))
                && situation.phaseLasted(
                        situation.rules().timeouts().promotion().dividedBy(3));
        if (lasting && answers.alive().isEmpty() && !reportFailedRequest()) {
            List<NodeId> awaited = situation.view().servers().stream()
                    .map(ClusterView.Member::node)
                    .filter(node -> answers.of(node).isEmpty())
                    .toList();
            refuse(
                    Reason.ELECTION_WAITING,
                    awaited.isEmpty() ? "the lease has not ended" : "no response from " + names(awaited));
        }
    }
}
