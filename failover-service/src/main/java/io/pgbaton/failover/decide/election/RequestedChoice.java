package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.assessment.RankingResult;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Concludes an election for a request that names a node (rule F12). It promotes that node or resumes the old
/// primary. If neither is possible, the request fails before any other node is considered.
final class RequestedChoice {

    private final ElectionRanking rankings;
    private final Situation situation;
    private final Phase.Freezing freezing;
    private final FreezeAnswers answers;
    private final DecisionBuilder draft;
    private final OldPrimaryPreference old;
    private final NodeId lastWriter;

    RequestedChoice(ElectionRanking rankings, DecisionBuilder draft) {
        this.rankings = rankings;
        this.situation = rankings.situation();
        this.freezing = rankings.freezing();
        this.answers = rankings.answers();
        this.draft = draft;
        this.old = new OldPrimaryPreference(situation, freezing, answers);
        this.lastWriter = WalLoss.lastPrimary(situation);
    }

    /// A registration has no earlier primary and no other member, so an ordinary election repeats it (rule C1).
    static boolean applies(Situation situation, Phase.Freezing freezing) {
        Phase.Switchover request = freezing.switchover();
        return freezing.cause() == Reason.REQUESTED_NODE_FAILED
                || (request != null
                        && request.to() != null
                        && (freezing.cause() != Reason.PROMOTION_TIMED_OUT
                                || situation.view().reign().held().isPresent()));
    }

    void choose() {
        Phase.Switchover request = freezing.switchover();
        if (request == null) {
            awaitAdministrator();
            return;
        }
        NodeId to = Objects.requireNonNull(request.to());
        Optional<String> obstacle =
                hasPromotionFailed() ? Optional.of("did not complete its promotion") : promoteRequested(to);
        if (obstacle.isEmpty()) {
            return;
        }
        String why = situation.name(to) + " " + obstacle.get();
        if (!request.inEmergency() && !ElectionInitiator.isEmergency(freezing)) {
            rollBack(request, why);
        } else if (!hasPromotionFailed()
                && (!answers.hasPromised(to) || rankings.proof().isMissing())
                && old.hasTimeLeft(to)) {
            ElectionCommands.resendFreeze(situation, draft, freezing);
        } else {
            fail(request, why + ". No other node is promoted in its place", Reason.REQUESTED_NODE_FAILED);
        }
    }

    /// Returns the obstacle if `to` cannot be promoted.
    private Optional<String> promoteRequested(NodeId to) {
        if (!answers.hasPromised(to)) {
            return Optional.of(
                    to.equals(lastWriter) && freezing.cause() == Reason.SWITCHOVER_REQUESTED
                            ? "did not start after its restart"
                            : "did not respond to the election");
        }
        if (!answers.isStandby(to)) {
            Optional<Candidate> former = find(rankings.formerPrimaries(), to)
                    .filter(one -> freezing.cause() == Reason.LOSS_ACCEPTED || hasAllWal(one));
            former.ifPresent(one -> promoteFormer(one, Reason.CHOSEN_BY_OPERATOR));
            return former.isPresent() ? Optional.empty() : Optional.of("may lack WAL that another node has");
        }
        Candidate requested = find(answers.promised(), to).orElseThrow();
        RankingResult alone = rankings.ofStandbys(List.of(requested));
        if (alone.chosen().isEmpty()) {
            return Optional.of(alone.evaluated().getFirst().why());
        }
        RankingResult all = rankings.ofStandbys(answers.promised());
        Optional<Candidate> ahead = answers.promised().stream()
                .filter(other -> wouldLoseWalOf(other, requested))
                .findFirst();
        if (ahead.isEmpty()) {
            promote(
                    all.chosen().equals(alone.chosen()) ? all : alone,
                    Reason.CHOSEN_BY_OPERATOR,
                    WalTailSource.offer(situation, freezing, requested, old.applies(rankings.isAutomatic()))
                            .orElse(null));
        }
        return ahead.map(other -> "has less WAL than " + other.name());
    }

    /// The target of a switchover copies the WAL that it lacks, or gives up its term (rule F5a).
    private boolean wouldLoseWalOf(Candidate other, Candidate requested) {
        return freezing.cause() == Reason.SWITCHOVER_REQUESTED
                ? other.isOnNewerTimelineThan(requested)
                : freezing.cause() != Reason.LOSS_ACCEPTED && other.isAheadOf(requested, 0);
    }

    /// Resumes the old primary after a failed switchover or restart. If that node is lost too, the cluster needs an
    /// ordinary failover.
    private void rollBack(Phase.Switchover request, String why) {
        boolean stopped = freezing.cause() == Reason.SWITCHOVER_REQUESTED;
        boolean held = isPaused() && (stopped || hasPromotionFailed());
        boolean resumable =
                held || stopped || (hasPromotionFailed() && !situation.view().isPrimary(lastWriter));
        if (resumable && resume()) {
            return;
        }
        // an instance that has just taken over has no heartbeats yet
        boolean reachable = situation.isReporting(lastWriter)
                || !situation.phaseLasted(situation.rules().lease());
        if (resumable
                && (isCandidateAwaited()
                        || ((reachable || lastWriter.equals(request.to())) && old.hasTimeLeft(lastWriter)))) {
            ElectionCommands.resendFreeze(situation, draft, freezing);
        } else if (held) {
            refuse(Reason.PAUSED, why);
        } else {
            fail(
                    request,
                    why + ". " + situation.name(lastWriter)
                            + " cannot resume as the primary, so an automatic failover starts",
                    stopped ? Reason.PRIMARY_RELEASED : freezing.cause());
        }
    }

    /// The requested node may have the only copy of some commits, which the promotion of a standby would rewind.
    private void awaitAdministrator() {
        if (isPaused() || !resume()) {
            refuse(
                    Reason.REQUESTED_NODE_FAILED,
                    "repair that node and repeat the command, select another node, or start "
                            + situation.name(lastWriter) + (isPaused() ? " and end the pause" : ""));
        }
    }

    /// Promotes the node that last accepted writes, if possible. That is the failed candidate if it opened a timeline.
    private boolean resume() {
        Optional<Candidate> opener = find(answers.formerPrimaries(), situation.primary())
                .filter(candidate -> !candidate.node().equals(lastWriter)
                        && situation.isUnconfirmed(candidate.position().timeline())
                        && old.mayChooseAloneAgain());
        if (opener.isPresent()) {
            draft.mark(Milestone.of(Milestone.Kind.ALONE_CHOSEN));
            promoteFormer(opener.get(), Reason.ALONE_ON_TIMELINE);
            return true;
        }
        Optional<Candidate> last = find(responses().toList(), lastWriter)
                .filter(former -> !isCandidateAwaited() && hasAllWal(former) && isSafe(former));
        last.ifPresent(former -> promoteFormer(former, Reason.OLD_PRIMARY_AGAIN));
        return last.isPresent();
    }

    /// The old primary responds as a standby if it restarted during the failed promotion.
    private boolean isSafe(Candidate former) {
        return answers.isStandby(former.node())
                ? (rankings.leaseEnd().certain() && areCandidatesCommitsKnown())
                        || rankings.ofStandbys(List.of(former)).chosen().isPresent()
                : areCandidatesCommitsKnown() || rankings.formerPrimaries().contains(former);
    }

    private boolean isCandidateAwaited() {
        NodeId candidate = situation.primary();
        return old.mayHaveOpenedTimeline(candidate) && situation.isReporting(candidate) && old.hasTimeLeft(candidate);
    }

    /// Whether the responses would show any commit that a failed candidate acknowledged (rule S3). In a switchover,
    /// only the target has been chosen since the old primary stopped.
    private boolean areCandidatesCommitsKnown() {
        if (isLastTimelineNewest()) {
            return true;
        }
        Set<NodeId> responded = responses().map(Candidate::node).collect(Collectors.toSet());
        return freezing.switchover() != null
                && (responded.contains(situation.primary())
                        || situation.view().policy().commitsWaitFor().stream()
                                .allMatch(set -> set.isCoveredBy(responded)));
    }

    /// Whether every server has responded, and none has opened a timeline since the last writer.
    private boolean isLastTimelineNewest() {
        return situation.view().members().stream()
                .map(ClusterView.Member::node)
                .filter(situation::isServer)
                .allMatch(node -> situation
                        .of(node)
                        .answerTo(freezing.next())
                        .map(FreezeAnswer::position)
                        .filter(position -> !situation.isUnconfirmed(position.timeline()))
                        .isPresent());
    }

    private boolean hasAllWal(Candidate former) {
        return responses()
                .noneMatch(other -> other.isAheadOf(former, situation.rules().maximumLag()));
    }

    private Stream<Candidate> responses() {
        return Stream.concat(answers.promised().stream(), answers.formerPrimaries().stream());
    }

    private void promoteFormer(Candidate former, Reason reason) {
        promote(rankings.byPosition(List.of(former), Map.of()), reason, null);
    }

    private void promote(RankingResult ranking, Reason reason, Decision.@Nullable Tail tail) {
        Candidate chosen = ranking.chosen().orElseThrow();
        ElectionCommands.promote(
                situation, draft, freezing, new ElectionCommands.Choice(chosen, reason, ranking.summary(), tail));
        List<Explanation.Weighed> evaluated = new ArrayList<>(ranking.evaluated());
        answers.promised().stream()
                .filter(other ->
                        ranking.evaluated().stream().noneMatch(one -> one.node().equals(other.node())))
                .forEach(other -> evaluated.add(new Explanation.Weighed(
                        other.node(), other.name(), other.furthest(), false, "cannot take over in this request")));
        draft.explain(new ExplanationBuilder(situation, freezing, answers).chosen(chosen, reason, evaluated));
    }

    /// Ends the request. The election stays open in the same term, with `cause`.
    private void fail(Phase.Switchover request, String why, Reason cause) {
        Phase.Freezing next = new Phase.Freezing(freezing.next(), cause, freezing.released(), null);
        draft.phase(next, new DecisionBuilder.Justification(Reason.REQUESTED_NODE_FAILED, why));
        draft.emit(EventDraft.of(EventKind.REQUEST_FAILED, why)
                .failed()
                .because(Reason.REQUESTED_NODE_FAILED)
                .forRequest(request.request()));
        ElectionCommands.sendFreeze(situation, draft, next);
    }

    private void refuse(Reason reason, String why) {
        new ElectionEvents(situation, freezing, answers, draft).refuseOnce(reason, why);
        ElectionCommands.resendFreeze(situation, draft, freezing);
    }

    private boolean hasPromotionFailed() {
        return freezing.cause() == Reason.PROMOTION_TIMED_OUT;
    }

    private boolean isPaused() {
        return situation.view().policy().paused().isPresent();
    }

    private static Optional<Candidate> find(List<Candidate> candidates, NodeId node) {
        return candidates.stream()
                .filter(candidate -> candidate.node().equals(node))
                .findFirst();
    }
}
