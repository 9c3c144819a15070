package io.pgbaton.failover.decide;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Timeline;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.election.ElectionCommands;
import io.pgbaton.failover.decide.election.RecoveryWait;
import io.pgbaton.failover.decide.membership.AgentReplacement;
import io.pgbaton.failover.decide.membership.Membership;
import io.pgbaton.failover.decide.request.RequestDispatcher;
import io.pgbaton.failover.decide.state.Blockage;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.ReceivedAnswer;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides while the cluster is halted because no standby could be promoted without too much data loss. It opens a
/// new election when the old primary or a missing standby returns.
public final class WhileHalted {

    /// How long a server must have been up before it is considered.
    private static final Duration SETTLE_TIME = Duration.ofSeconds(1);

    private final Situation situation;
    private final Phase.Halted halted;
    private final DecisionBuilder draft;

    public WhileHalted(Situation situation, Phase.Halted halted, DecisionBuilder draft) {
        this.situation = situation;
        this.halted = halted;
        this.draft = draft;
    }

    public void decide() {
        LeaseStatus lease = situation.lease();
        boolean released = lease instanceof LeaseStatus.Released;
        boolean paused = situation.view().policy().paused().isPresent();
        boolean quorum = halted.reason() == Reason.SYNCHRONOUS_QUORUM_MISSING;
        boolean recoverable =
                quorum || halted.reason() == Reason.LAG_ABOVE_LIMIT || halted.reason() == Reason.LAG_UNKNOWN;
        boolean electable = recoverable
                && (isPrimaryBack(lease)
                        || isLastWriterBack()
                        || isMissingNodeStarting()
                        || AgentReplacement.isPrimaryReplaced(situation)
                        || (quorum ? areCommitsProvable() : isEligibleStandbyUp()));
        if (paused || !electable) {
            draft.block(Blockage.unexplained(halted.reason(), evidence()));
            draft.proveSilence(lease);
            RequestDispatcher.process(situation, draft);
            Membership.replaceAgents(situation, draft);
            return;
        }
        Reason cause = released ? Reason.PRIMARY_RELEASED : Reason.PRIMARY_SILENT;
        ElectionCommands.open(
                situation,
                draft,
                new Phase.Freezing(situation.nextTerm(), cause, released, null),
                "A missing node is back; opening a new election");
    }

    /// The explanation of the halt is lost if another instance has taken over since.
    private String evidence() {
        return Optional.ofNullable(situation.state().memory().explained()).stream()
                .flatMap(explained -> explained.candidates().stream())
                .map(node -> node.name() + " " + node.why())
                .reduce((one, other) -> one + "; " + other)
                .orElse("the cluster is halted");
    }

    /// The election waits for such a node and reports that, whereas a halt advises accepting the loss (rule F4b).
    private boolean isMissingNodeStarting() {
        return situation.view().members().stream()
                .filter(member -> RecoveryWait.mayHaveCommits(situation, member))
                .map(ClusterView.Member::node)
                .anyMatch(node ->
                        situation.isProgressing(node) && situation.of(node).is(NodeCondition.BUSY));
    }

    /// Whether a standby has returned, and the nodes that are up can cover every commit (rule E2).
    private boolean areCommitsProvable() {
        Set<NodeId> up = holders().filter(this::isStandbyUp).collect(Collectors.toSet());
        boolean returned = up.stream().anyMatch(node -> !wasEvaluated(node));
        if (wasEvaluated(situation.primary())) {
            up.add(situation.primary());
        }
        return returned && !situation.commitProof(up).isMissing();
    }

    /// The members that an election would ask for their WAL (rule E1).
    private Stream<NodeId> holders() {
        return situation.view().servers().stream()
                .filter(member -> situation.mayVote(member) || FreezeAnswers.sharesHistory(situation, member.node()))
                .map(ClusterView.Member::node);
    }

    /// The view's primary may be a failed candidate.
    private boolean isLastWriterBack() {
        NodeId last = situation.lastWriter();
        return last != null
                && !situation.view().isPrimary(last)
                && FreezeAnswers.wasPrimary(situation, situation.of(last))
                && isBackAsStandby(last);
    }

    /// Whether a standby that had not responded is up and within the lag limit. This requires a known position of
    /// the primary.
    private boolean isEligibleStandbyUp() {
        return situation.knownEnd(situation.primary()).isPresent()
                && holders()
                        .filter(this::isStandbyUp)
                        .filter(node -> !wasEvaluated(node))
                        .anyMatch(this::isFarEnough);
    }

    /// Whether the node had promised before the halt and was disqualified. Another election would have the same
    /// result.
    private boolean wasEvaluated(NodeId node) {
        ReceivedAnswer answer = situation.of(node).lastAnswer();
        return answer != null
                && answer.last().position() != null
                && !FreezeAnswers.mayUnderstate(situation, node)
                && answer.last().term().isAbove(situation.view().term())
                && answer.at().compareTo(situation.state().memory().phaseSince()) <= 0;
    }

    private boolean isFarEnough(NodeId node) {
        Optional<Timeline> timeline = timelineOf(node);
        Optional<Lsn> own = situation.knownEnd(node);
        return timeline.isPresent()
                && own.isPresent()
                && situation.view().members().stream()
                        .map(ClusterView.Member::node)
                        .allMatch(other -> timelineOf(other)
                                        .filter(newer -> newer.compareTo(timeline.get()) > 0)
                                        .isEmpty()
                                && situation
                                        .knownEnd(other)
                                        .filter(end -> end.bytesAheadOf(own.get())
                                                > situation.rules().maximumLag())
                                        .isEmpty());
    }

    private Optional<Timeline> timelineOf(NodeId node) {
        return situation.of(node).lastHeartbeat().map(LastHeartbeat::wal).map(Heartbeat.Wal::timeline);
    }

    private boolean isStandbyUp(NodeId node) {
        return situation.isReporting(node)
                && !situation.view().isPrimary(node)
                && !situation.of(node).isDuplicate(situation.moment())
                && situation
                        .of(node)
                        .lastHeartbeat()
                        .filter(last -> last.lasted(situation.moment()).compareTo(SETTLE_TIME) >= 0)
                        .filter(last -> last.heartbeat().servesAs(Role.STANDBY))
                        .isPresent();
    }

    /// A primary that is back as a standby may have missed the election, and releases its term only in the next one.
    private boolean isPrimaryBack(LeaseStatus lease) {
        boolean writable = sinceHalt(situation.primary())
                .filter(last -> last.condition() == NodeCondition.WRITABLE)
                .isPresent();
        return writable ? !lease.hasCertainlyEnded() : isBackAsStandby(situation.primary());
    }

    /// Whether a former primary runs as a standby with all of its WAL, and the last election lacked its response.
    private boolean isBackAsStandby(NodeId node) {
        return !wasEvaluated(node)
                && sinceHalt(node)
                        .map(LastHeartbeat::heartbeat)
                        .filter(heartbeat -> heartbeat.servesAs(Role.STANDBY) && !isRestored(heartbeat))
                        .isPresent();
    }

    /// Returns the node's last heartbeat, if it was read after the halt and its condition has settled.
    private Optional<LastHeartbeat> sinceHalt(NodeId node) {
        return situation
                .of(node)
                .lastHeartbeat()
                .filter(last -> last.at().compareTo(situation.state().memory().phaseSince()) > 0)
                .filter(last -> last.lasted(situation.moment()).compareTo(SETTLE_TIME) >= 0)
                .filter(_ -> situation.isReporting(node) && !situation.of(node).isDuplicate(situation.moment()));
    }

    private boolean isRestored(Heartbeat heartbeat) {
        return Candidate.positionIn(heartbeat)
                .filter(end -> situation.hasLostWal(heartbeat.node(), end))
                .isPresent();
    }
}
