package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.assessment.CommitProof;
import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.assessment.RankingResult;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.candidate.LeaseEndProof;
import io.pgbaton.failover.decide.membership.Membership;
import io.pgbaton.failover.decide.state.Blockage;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SwitchoverEvents;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Concludes an election (rules F5, F6). It promotes the best safe candidate. If there is none, it keeps waiting or
/// halts the cluster.
public final class ElectionChoice {

    private static final String HALT_HELP = " (see docs/troubleshooting/cluster-halted.md)";

    private final Situation situation;
    private final Phase.Freezing freezing;
    private final FreezeAnswers answers;
    private final DecisionBuilder draft;

    private final ElectionRanking rankings;
    private final LonePrimary lone;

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

        this.lone = new LonePrimary(situation, freezing, answers);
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
        if ((rankings.isAutomatic() && lone.isAwaited())
                || new WalSources(situation, freezing, answers).awaitsServer()) {
            ElectionCommands.resendFreeze(situation, draft, freezing);
            return;
        }
        RankingResult ranking = rankings.best();
        if (ranking.chosen().filter(lone::isAlone).isPresent()
                && rankings.isAutomatic()
                && !lone.mayChooseAloneAgain()) {
            RankingResult standbys = new ElectionRanking(
                            situation, freezing, answers.withoutFormerPrimaries(), rankings.leaseEnd())
                    .best();
            ranking = standbys.chosen().isPresent() ? standbys : ranking;
        }
        if (ranking.chosen().isPresent()) {
            promote(ranking);
        } else {
            handleNoCandidate(ranking);
        }
    }

    /// A hold on automatic failover (rule F11) keeps the role where it is.
    private void resumeOldPrimary() {
        Optional<RankingResult> ranking = answers.of(situation.primary()).map(rankings::requested);
        if (ranking.isEmpty()) {
            ElectionCommands.resendFreeze(situation, draft, freezing);
        } else if (ranking.get().chosen().isPresent()) {
            promote(ranking.get());
        } else {
            keepWaiting(ranking.get());
        }
    }

    private void promote(RankingResult ranking) {
        Candidate chosen = ranking.chosen().orElseThrow();
        Reason reason = ranking.reason();
        if (lone.isAlone(chosen) && rankings.isAutomatic() && !ElectionInitiator.isResumption(freezing)) {
            draft.mark(Milestone.of(Milestone.Kind.ALONE_CHOSEN));
            reason = Reason.ALONE_ON_TIMELINE;
        } else if (chosen.resumes()
                && (freezing.cause() != Reason.LOSS_ACCEPTED
                        || answers.promised().isEmpty())) {
            reason = Reason.OLD_PRIMARY_AGAIN;
        }
        ElectionCommands.promote(
                situation, draft, freezing, new ElectionCommands.Choice(chosen, reason, ranking.summary()));
        draft.explain(explanationBuilder().chosen(chosen, reason, ranking.evaluated()));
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
        CommitProof proof = rankings.holders().proof();
        if (proof.isMissing()) {
            waitForProof(ranking, proof);
            return;
        }
        // a standby that is still in contact with the primary will promise soon, and may have more WAL
        if ((ranking.reason() == Reason.LAG_ABOVE_LIMIT || ranking.reason() == Reason.LAG_UNKNOWN)
                && !mayFormerReturn()
                && answers.alive().isEmpty()) {
            String advice = "start " + situation.name(WalLoss.lastPrimary(situation))
                    + " again, or accept the data loss by running `pgbaton cluster accept-loss`: " + ranking.summary();
            halt(ranking, advice);
            return;
        }
        keepWaiting(ranking);
    }

    /// A standby that has not promised, or whose data was replaced, may have had the only copy of an acknowledged
    /// commit (rule S3).
    private void waitForProof(RankingResult ranking, CommitProof proof) {
        List<NodeId> silent = proof.missing().stream()
                .filter(node -> answers.of(node).isEmpty())
                .toList();
        List<NodeId> unproven =
                proof.missing().stream().filter(node -> !silent.contains(node)).toList();
        RankingResult outcome = new RankingResult(
                Optional.empty(),
                Reason.SYNCHRONOUS_QUORUM_MISSING,
                ranking.summary()
                        + (silent.isEmpty() ? "" : "; no response from: " + names(silent))
                        + (unproven.isEmpty()
                                ? ""
                                : "; may lack commits that were confirmed in its name: " + names(unproven)),
                ranking.evaluated());
        if (situation.phaseLasted(situation.rules().timeouts().promotion())
                && answers.alive().isEmpty()) {
            NodeId writer =
                    answers.hasPromised(situation.primary()) ? WalLoss.lastPrimary(situation) : situation.primary();
            String absent = Stream.of(
                            silent,
                            silent.contains(writer) || answers.hasPromised(writer)
                                    ? List.<NodeId>of()
                                    : List.of(writer))
                    .filter(nodes -> !nodes.isEmpty())
                    .map(this::names)
                    .collect(Collectors.joining(" or "));
            halt(
                    outcome,
                    (absent.isEmpty() ? "" : "bring back " + absent + ", or ")
                            + "accept the data loss by running `pgbaton cluster accept-loss`");
            return;
        }
        keepWaiting(outcome);
    }

    private String names(List<NodeId> nodes) {
        return nodes.stream().map(situation::name).collect(Collectors.joining(", "));
    }

    private void keepWaiting(RankingResult outcome) {
        if (situation.phaseLasted(situation.rules().timeouts().election())) {
            new ElectionEvents(situation, freezing, answers, draft).refuse(outcome);
        }
        ElectionCommands.resendFreeze(situation, draft, freezing);
    }

    /// Whether the old primary's agent is reporting and holds no lease. The node will return as a standby with all
    /// WAL.
    private boolean mayFormerReturn() {
        return situation.lease().hasCertainlyEnded()
                && situation.isReporting(situation.primary())
                && !situation.phaseLasted(situation.rules().timeouts().promotion());
    }

    private void halt(RankingResult outcome, String remedy) {
        String advice = remedy + HALT_HELP;
        Reason reason = outcome.reason();
        String summary = outcome.summary();
        draft.phase(new Phase.Halted(reason, advice), new DecisionBuilder.Justification(reason, summary));
        draft.block(new Blockage(
                reason, summary, () -> Optional.of(explanationBuilder().noneChosen(Explanation.Kind.HALTED, outcome))));
        SwitchoverEvents.fail(draft, freezing.switchover(), reason);
    }

    private ExplanationBuilder explanationBuilder() {
        return new ExplanationBuilder(situation, freezing, answers);
    }
}
