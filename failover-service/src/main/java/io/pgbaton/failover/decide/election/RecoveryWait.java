package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.CommitProof;
import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.candidate.WalHolders;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.ReceivedAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Extends the timeouts of an election for nodes that cannot respond yet, because they are reading or replaying their
/// WAL (rule F4b).
public record RecoveryWait(Situation situation, Phase.Freezing freezing, FreezeAnswers answers) {

    /// Covers the gaps between the startup, the WAL scan and the response, in which a node reports no progress.
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    public void track(DecisionBuilder draft) {
        unanswered().forEach(node -> {
            Milestone recovering = Milestone.of(Milestone.Kind.RECOVERING, node);
            if (isAdvancing(node) && !situation.isMarked(recovering)) {
                draft.mark(recovering);
            } else if (!isAdvancing(node) && situation.isMarked(recovering)) {
                draft.clear(recovering);
                draft.mark(Milestone.of(Milestone.Kind.RECOVERY_ENDED, node));
            }
        });
    }

    /// The recovering nodes that may have WAL which the others lack.
    public List<NodeId> nodes() {
        return unanswered().filter(this::isRecovering).toList();
    }

    /// Whether `node` may still respond: within the promotion timeout, and afterward while it makes progress.
    boolean hasTimeLeft(NodeId node) {
        return !situation.phaseLasted(situation.rules().timeouts().promotion()) || nodes().contains(node);
    }

    /// Whether a recovering standby could be a better candidate than those that have responded.
    public boolean delaysChoice() {
        NodeId requested =
                freezing.switchover() == null ? null : freezing.switchover().to();
        boolean settled = switch (freezing.cause()) {
            case REQUESTED_NODE_FAILED -> true;
            case SWITCHOVER_REQUESTED, LOSS_ACCEPTED, PROMOTION_TIMED_OUT -> requested != null;
            default -> ElectionInitiator.isResumption(freezing);
        };
        return nodes().stream()
                .filter(node -> !situation.view().isPrimary(node) && !node.equals(situation.lastWriter()))
                .filter(node -> !settled || node.equals(requested))
                .anyMatch(node ->
                        !(situation.of(node).is(NodeCondition.BUSY) || isReplaying(node)) || !areCommitsAvailable());
    }

    /// A startup can take far longer than a WAL scan. It is not awaited if the old primary's agent serves the WAL
    /// tail, or if the responses cover every synchronous commit.
    private boolean areCommitsAvailable() {
        NodeId primary = situation.primary();
        CommitProof proof = new WalHolders(situation, freezing, answers).proof();
        boolean synchronous = situation
                .view()
                .policy()
                .commitsWaitFor()
                .filter(set -> set.required() > 0)
                .isPresent();
        return (synchronous && !proof.isMissing())
                || (situation.isReporting(primary) && FreezeAnswers.wasPrimary(situation, situation.of(primary)));
    }

    private boolean isRecovering(NodeId node) {
        return situation.isReporting(node)
                && (isAdvancing(node)
                        || situation.isMarked(Milestone.of(Milestone.Kind.RECOVERING, node))
                        || !situation.isDue(Milestone.of(Milestone.Kind.RECOVERY_ENDED, node), RESPONSE_TIMEOUT));
    }

    private boolean isAdvancing(NodeId node) {
        return situation.isProgressing(node) || isReplaying(node);
    }

    /// Whether the node keeps responding with its replay position (rule F4a).
    private boolean isReplaying(NodeId node) {
        return situation
                .of(node)
                .answeredTo(freezing.next())
                .map(ReceivedAnswer::idle)
                .filter(idle -> situation.moment().since(idle.until()).compareTo(RESPONSE_TIMEOUT) < 0)
                .isPresent();
    }

    private Stream<NodeId> unanswered() {
        return situation.view().members().stream()
                .filter(member -> mayHaveCommits(situation, member)
                        || (!member.electable() && answers.missing().contains(member.node())))
                .map(ClusterView.Member::node)
                .filter(node -> situation
                        .of(node)
                        .answerTo(freezing.next())
                        .map(FreezeAnswer::position)
                        .filter(_ -> !FreezeAnswers.mayUnderstate(situation, node))
                        .isEmpty());
    }

    /// A node in a point-in-time recovery also replays WAL, but never responds (rule C1).
    public static boolean mayHaveCommits(Situation situation, ClusterView.Member member) {
        return (situation.mayVote(member) || member.node().equals(situation.lastWriter()))
                && !situation.of(member.node()).trouble().equals(Optional.of(Reason.RESTORE_IN_PROGRESS));
    }
}
