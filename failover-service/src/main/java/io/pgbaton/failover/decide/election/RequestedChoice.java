package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.assessment.RankingResult;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Concludes an election for a request that names a node (rule F12). It promotes that node or resumes the old
/// primary. If neither is possible, the request fails before any other node is considered.
final class RequestedChoice {

    private final ElectionRanking rankings;
    private final Situation situation;
    private final Phase.Freezing freezing;
    private final FreezeAnswers answers;
    private final DecisionBuilder draft;
    private final LonePrimary old;
    private final NodeId lastWriter;

    RequestedChoice(ElectionRanking rankings, DecisionBuilder draft) {
        this.rankings = rankings;
        this.situation = rankings.situation();
        this.freezing = rankings.freezing();
        this.answers = rankings.answers();
        this.draft = draft;
        this.old = new LonePrimary(situation, freezing, answers);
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
                && (!answers.hasPromised(to) || rankings.holders().proof().isMissing())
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
        Candidate requested = answers.of(to).orElseThrow();
        RankingResult alone = rankings.requested(requested);
        if (alone.chosen().isEmpty()) {
            return Optional.of(alone.evaluated().getFirst().why());
        }
        Optional<Candidate> ahead = onNewerTimeline(requested).filter(_ -> freezing.cause() != Reason.LOSS_ACCEPTED);
        if (ahead.isEmpty()) {
            RankingResult all = rankings.best();
            promote(all.chosen().equals(alone.chosen()) ? all : alone, Reason.CHOSEN_BY_OPERATOR);
        }
        return ahead.map(other -> "has less WAL than " + other.name());
    }

    /// A node can copy the WAL that it lacks only within its own timeline (rule F5a).
    private Optional<Candidate> onNewerTimeline(Candidate node) {
        return rankings.holders().furthest().filter(other -> other.isOnNewerTimelineThan(node));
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
                    situation.name(lastWriter) + " cannot resume" + (isPaused() ? " during the pause" : "")
                            + ", and no other node is promoted automatically");
        }
    }

    /// Promotes the node that last accepted writes, if possible. That is the failed candidate if it opened a timeline.
    private boolean resume() {
        Optional<RankingResult> opener = answers.of(situation.primary())
                .filter(candidate -> !candidate.node().equals(lastWriter)
                        && situation.isUnconfirmed(candidate.position().timeline())
                        && old.mayChooseAloneAgain())
                .flatMap(this::ifSafe);
        if (opener.isPresent()) {
            draft.mark(Milestone.of(Milestone.Kind.ALONE_CHOSEN));
            promote(opener.get(), Reason.ALONE_ON_TIMELINE);
            return true;
        }
        Optional<RankingResult> last = answers.of(lastWriter)
                .filter(former ->
                        !isCandidateAwaited() && onNewerTimeline(former).isEmpty())
                .flatMap(this::ifSafe);
        last.ifPresent(ranking -> promote(ranking, Reason.OLD_PRIMARY_AGAIN));
        return last.isPresent();
    }

    private Optional<RankingResult> ifSafe(Candidate former) {
        return Optional.of(rankings.requested(former))
                .filter(ranking -> ranking.chosen().isPresent());
    }

    private boolean isCandidateAwaited() {
        NodeId candidate = situation.primary();
        return old.mayHaveOpenedTimeline(candidate)
                && (situation.isReporting(candidate) ? old.hasTimeLeft(candidate) : old.isAwaited());
    }

    private void promote(RankingResult ranking, Reason reason) {
        Candidate chosen = ranking.chosen().orElseThrow();
        ElectionCommands.promote(
                situation, draft, freezing, new ElectionCommands.Choice(chosen, reason, ranking.summary()));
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
        new ElectionEvents(situation, freezing, answers, draft).refuse(reason, why);
        ElectionCommands.resendFreeze(situation, draft, freezing);
    }

    private boolean hasPromotionFailed() {
        return freezing.cause() == Reason.PROMOTION_TIMED_OUT;
    }

    private boolean isPaused() {
        return situation.view().policy().paused().isPresent();
    }
}
