package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.assessment.CommitProof;
import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.assessment.RankingResult;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.candidate.LeaseEndProof;
import io.pgbaton.failover.decide.membership.Membership;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SwitchoverEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Concludes an election (rules F5, F6). It chooses the best standby, or else the fenced old primary. If neither can
/// be chosen, it keeps waiting or halts the cluster.
public final class ElectionChoice {

    private static final String HALT_HELP = " (see docs/troubleshooting/cluster-halted.md)";

    private final Situation situation;
    private final Phase.Freezing freezing;
    private final FreezeAnswers answers;
    private final DecisionBuilder draft;
    private final CommitProof proof;
    private final ElectionRanking rankings;
    private final OldPrimaryPreference old;

    public ElectionChoice(
            Situation situation,
            Phase.Freezing freezing,
            FreezeAnswers answers,
            LeaseEndProof leaseEnd,
            DecisionBuilder draft) {
        this.situation = situation;
        this.freezing = freezing;
        this.answers = answers;
        this.draft = draft;
        this.rankings = new ElectionRanking(situation, freezing, answers, leaseEnd);
        this.proof = rankings.proof();
        this.old = new OldPrimaryPreference(situation, freezing, answers);
    }

    public void choose() {
        if (ElectionInitiator.isResumption(freezing)) {
            resumeOldPrimary();
        } else if (RequestedChoice.applies(situation, freezing)) {
            new RequestedChoice(rankings, draft).choose();
        } else {
            chooseBest();
        }
    }

    private void chooseBest() {
        RankingResult ranking = preferFitter(rankings.ofStandbys(answers.promised()));
        Optional<Candidate> chosen = ranking.chosen();
        boolean automatic = rankings.isAutomatic();
        boolean alone = old.isAlone(automatic);
        boolean oldFirst = alone || old.applies(automatic);
        if (oldFirst && old.isExpectedBack(alone)) {
            ElectionCommands.resendFreeze(situation, draft, freezing);
            return;
        }
        if (oldFirst) {
            List<Candidate> former = oldPrimaries(alone);
            RankingResult together = rankings.withFormers(former);
            if (together.chosen().filter(former::contains).isPresent()) {
                if (alone) {
                    draft.mark(Milestone.of(Milestone.Kind.ALONE_CHOSEN));
                }
                promoteFormer(together, alone ? Reason.ALONE_ON_TIMELINE : Reason.OLD_PRIMARY_AGAIN);
                return;
            }
        }
        if (chosen.filter(this::isFormerBetterThan).isPresent()) {
            promoteFormer(rankings.withFormers(rankings.formerPrimaries()), Reason.FURTHEST_LSN);
            return;
        }
        if (chosen.isPresent()) {
            Decision.Tail tail = WalTailSource.offer(situation, freezing, chosen.get(), old.applies(automatic))
                    .orElse(null);
            ElectionCommands.promote(
                    situation,
                    draft,
                    freezing,
                    new ElectionCommands.Choice(chosen.get(), ranking.reason(), ranking.summary(), tail));
            draft.explain(explanationBuilder().chosen(chosen.get(), ranking.reason(), ranking.evaluated()));
            return;
        }
        if (!rankings.formerPrimaries().isEmpty()) {
            chooseFormer(ranking);
            return;
        }
        handleNoCandidate(ranking);
    }

    /// A fitter standby wins with less WAL only if it must first copy all WAL of the old primary (rules F5a, P7).
    private RankingResult preferFitter(RankingResult ranking) {
        Candidate furthest = ranking.chosen().orElse(null);
        if (furthest == null || furthest.defect() == null) {
            return ranking;
        }
        RankingResult fitter = rankings.ofStandbys(answers.promised().stream()
                .filter(other ->
                        other.impact().compareTo(furthest.impact()) < 0 && !furthest.isOnNewerTimelineThan(other))
                .toList());
        if (fitter.chosen()
                .flatMap(other -> WalTailSource.offer(situation, freezing, other, old.applies(rankings.isAutomatic())))
                .filter(Decision.Tail::required)
                .isEmpty()) {
            return ranking;
        }
        List<Explanation.Weighed> evaluated = new ArrayList<>(fitter.evaluated());
        String cause = furthest.defect().cause();
        evaluated.add(new Explanation.Weighed(furthest.node(), furthest.name(), furthest.furthest(), false, cause));
        return preferFitter(new RankingResult(
                fitter.chosen(), fitter.reason(), fitter.summary() + "; " + furthest.name() + " " + cause, evaluated));
    }

    /// An administrator who accepts a loss gets the node with the most WAL, even if it is a failed candidate.
    private boolean isFormerBetterThan(Candidate standby) {
        return freezing.cause() == Reason.LOSS_ACCEPTED
                && rankings.ofFormers()
                        .chosen()
                        .filter(former -> former.isAheadOf(standby, 0))
                        .isPresent();
    }

    /// A hold on automatic failover (rule F11) keeps the role where it is.
    private void resumeOldPrimary() {
        List<Candidate> last = rankings.formerPrimaries().stream()
                .filter(former -> situation.view().isPrimary(former.node()))
                .toList();
        RankingResult ranking = rankings.byPosition(last, Map.of());
        if (ranking.chosen().isPresent()) {
            promoteFormer(ranking, Reason.OLD_PRIMARY_AGAIN);
            return;
        }
        ElectionCommands.resendFreeze(situation, draft, freezing);
    }

    /// Chooses the fenced old primary, which has the most WAL, when no standby can be chosen.
    private void chooseFormer(RankingResult standbys) {
        RankingResult among = rankings.ofFormers();
        if (among.reason() == Reason.LAG_ABOVE_LIMIT) {
            // a halt would end at once, because the view's primary is running
            keepWaiting(among);
            return;
        }
        if (among.chosen().isEmpty()) {
            handleNoCandidate(standbys);
            return;
        }
        List<Explanation.Weighed> evaluated = new ArrayList<>(among.evaluated());
        evaluated.addAll(standbys.evaluated());
        String summary = answers.promised().isEmpty() ? among.summary() : among.summary() + "; " + standbys.summary();
        promoteFormer(new RankingResult(among.chosen(), among.reason(), summary, evaluated), Reason.OLD_PRIMARY_AGAIN);
    }

    private void promoteFormer(RankingResult ranking, Reason reason) {
        Candidate former = ranking.chosen().orElseThrow();
        ElectionCommands.promote(
                situation, draft, freezing, new ElectionCommands.Choice(former, reason, ranking.summary(), null));
        draft.explain(explanationBuilder().chosen(former, reason, ranking.evaluated()));
    }

    /// Omits a candidate whose promotion just failed. It was never primary, unless it is `alone` on the timeline
    /// that it opened.
    private List<Candidate> oldPrimaries(boolean alone) {
        boolean failed = freezing.cause() == Reason.PROMOTION_TIMED_OUT && !alone;
        return rankings.formerPrimaries().stream()
                .filter(former -> !failed || !situation.view().isPrimary(former.node()))
                .toList();
    }

    private void handleNoCandidate(RankingResult ranking) {
        // a node whose agent was replaced may have the missing WAL (rule D2)
        Membership.replaceAgents(situation, draft);
        if (draft.hasChange()) {
            return;
        }
        if (!new RecoveryWait(situation, freezing, answers).nodes().isEmpty()) {
            ElectionCommands.resendFreeze(situation, draft, freezing);
            return;
        }
        if (proof.isMissing()) {
            waitForProof(ranking);
            return;
        }
        // a standby that is still in contact with the primary will promise soon, and may have more WAL
        if ((ranking.reason() == Reason.LAG_ABOVE_LIMIT || ranking.reason() == Reason.LAG_UNKNOWN)
                && !mayFormerReturn()
                && answers.alive().isEmpty()) {
            String advice = "start " + situation.primaryName()
                    + " again, or accept the data loss by running `pgbaton cluster accept-loss`: "
                    + ranking.summary();
            halt(ranking, advice);
            return;
        }
        keepWaiting(ranking);
    }

    /// A standby that has not promised may have the only copy of an acknowledged commit (rule S3).
    private void waitForProof(RankingResult ranking) {
        String missing = proof.missing().stream().map(situation::name).collect(Collectors.joining(", "));
        RankingResult outcome = new RankingResult(
                Optional.empty(),
                Reason.SYNCHRONOUS_QUORUM_MISSING,
                ranking.summary() + "; no response from: " + missing,
                ranking.evaluated());
        if (situation.phaseLasted(situation.rules().timeouts().promotion())
                && answers.alive().isEmpty()) {
            String primary = proof.missing().contains(situation.primary()) ? "" : " or " + situation.primaryName();
            String advice = "bring back " + missing + primary
                    + ", or accept the data loss by running `pgbaton cluster accept-loss`";
            halt(outcome, advice);
            return;
        }
        keepWaiting(outcome);
    }

    private void keepWaiting(RankingResult outcome) {
        if (situation.phaseLasted(situation.rules().timeouts().election())) {
            new ElectionEvents(situation, freezing, answers, draft).refuseOnce(outcome);
        }
        ElectionCommands.resendFreeze(situation, draft, freezing);
    }

    /// Whether the old primary's agent is reporting and has fenced it. The node will return as a standby with all
    /// WAL.
    private boolean mayFormerReturn() {
        return situation.lease() instanceof LeaseStatus.Released
                && situation.isReporting(situation.primary())
                && !situation.phaseLasted(situation.rules().timeouts().promotion());
    }

    private void halt(RankingResult outcome, String remedy) {
        String advice = remedy + HALT_HELP;
        Reason reason = outcome.reason();
        String summary = outcome.summary();
        draft.phase(new Phase.Halted(reason, advice), new DecisionBuilder.Justification(reason, summary));
        draft.emit(
                EventDraft.of(EventKind.FAILOVER_HALTED, "Failover halted: " + reason.meaning() + " (" + summary + ")")
                        .failed()
                        .because(reason)
                        .with("candidates", summary)
                        .with("advice", advice));
        draft.explainNow(explanationBuilder().noneChosen(Explanation.Kind.HALTED, outcome), "");
        SwitchoverEvents.fail(draft, freezing.switchover(), reason);
    }

    private ExplanationBuilder explanationBuilder() {
        return new ExplanationBuilder(situation, freezing, answers);
    }
}
