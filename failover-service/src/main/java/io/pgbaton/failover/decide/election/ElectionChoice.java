package io.pgbaton.failover.decide.election;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.decide.candidate.Candidate;
import io.pgbaton.failover.decide.candidate.CandidateRanking;
import io.pgbaton.failover.decide.candidate.CommitProof;
import io.pgbaton.failover.decide.candidate.Disqualification;
import io.pgbaton.failover.decide.candidate.ElectionInitiator;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.candidate.LeaseEndProof;
import io.pgbaton.failover.decide.candidate.RankingResult;
import io.pgbaton.failover.decide.membership.Membership;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SwitchoverEvents;
import java.util.ArrayList;
import java.util.HashMap;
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
    private final LagReference lag;
    private final OldPrimaryPreference old;

    public ElectionChoice(Situation situation, Phase.Freezing freezing, FreezeAnswers answers, DecisionBuilder draft) {
        this.situation = situation;
        this.freezing = freezing;
        this.answers = answers;
        this.draft = draft;
        this.proof = CommitProof.in(situation, freezing, answers);
        this.lag = new LagReference(situation, freezing);
        this.old = new OldPrimaryPreference(situation, freezing, answers);
    }

    public void choose(LeaseEndProof leaseEnd) {
        if (freezing.cause() == Reason.FAILED_OVER_LATELY || old.isRestarting()) {
            resumeOldPrimary();
            return;
        }
        RankingResult ranking = ranking(leaseEnd).rank(answers.promised());
        Optional<Candidate> chosen = ranking.chosen();
        boolean automatic = initiator() instanceof ElectionInitiator.Automatic;
        boolean alone = old.isAlone(automatic);
        boolean oldFirst = alone || old.applies(automatic);
        if (oldFirst && old.isExpectedBack(alone)) {
            ElectionCommands.resendFreeze(situation, draft, freezing);
            return;
        }
        if (oldFirst) {
            List<Candidate> former = oldPrimaries(alone);
            RankingResult together = rankingWithFormers(leaseEnd, former);
            if (together.chosen().filter(former::contains).isPresent()) {
                if (alone) {
                    draft.mark(Milestone.of(Milestone.Kind.ALONE_CHOSEN));
                }
                promoteFormer(together, alone ? Reason.ALONE_ON_TIMELINE : Reason.OLD_PRIMARY_AGAIN);
                return;
            }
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
        if (!formerPrimaries().isEmpty()) {
            chooseFormer(ranking);
            return;
        }
        handleNoCandidate(ranking);
    }

    /// The flapping limit (rule F11) and a restart in place keep the role where it is.
    private void resumeOldPrimary() {
        List<Candidate> last = formerPrimaries().stream()
                .filter(former -> situation.view().isPrimary(former.node()))
                .toList();
        RankingResult ranking = rankingByPosition(Map.of()).rank(last);
        if (ranking.chosen().isPresent()) {
            promoteFormer(ranking, old.isRestart() ? Reason.CHOSEN_BY_OPERATOR : Reason.OLD_PRIMARY_AGAIN);
            return;
        }
        if (old.isRestart()
                && situation.phaseLasted(situation.rules().timeouts().promotion())) {
            new ElectionEvents(situation, freezing, answers, draft)
                    .refuseOnce(Reason.PAUSED, situation.primaryName() + " has not started after its restart");
        }
        ElectionCommands.resendFreeze(situation, draft, freezing);
    }

    /// Chooses the fenced old primary, which has the most WAL, when no standby can be chosen.
    private void chooseFormer(RankingResult standbys) {
        RankingResult among =
                rankingByPosition(exclusions().refused(formerPrimaries())).rank(formerPrimaries());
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
        return formerPrimaries().stream()
                .filter(former -> !failed || !situation.view().isPrimary(former.node()))
                .toList();
    }

    /// Ranks standbys and former primaries together, by WAL position.
    private RankingResult rankingWithFormers(LeaseEndProof leaseEnd, List<Candidate> former) {
        List<Candidate> all = new ArrayList<>(former);
        all.addAll(answers.promised());
        Map<NodeId, Disqualification> excluded = new HashMap<>(exclusions().refused(formerPrimaries()));
        excluded.putAll(excluded(leaseEnd));
        return rankingByPosition(excluded).rank(all);
    }

    /// Ignores the lag limit and `failover = manual`.
    private CandidateRanking rankingByPosition(Map<NodeId, Disqualification> excluded) {
        return new CandidateRanking(
                Long.MAX_VALUE, Optional.empty(), location(), new ElectionInitiator.ByOperator(null), excluded);
    }

    /// Omits a former primary that lacks WAL which a standby streamed from it: its host was restored from a backup.
    private List<Candidate> formerPrimaries() {
        boolean automatic = initiator() instanceof ElectionInitiator.Automatic;
        return proof.eligibleFormerPrimaries(situation, answers.formerPrimaries()).stream()
                .filter(former ->
                        !automatic || answers.promised().stream().noneMatch(standby -> isTooFarAhead(standby, former)))
                .toList();
    }

    private boolean isTooFarAhead(Candidate standby, Candidate former) {
        return standby.position().timeline().equals(former.position().timeline())
                && standby.furthest().bytesAheadOf(former.furthest())
                        > situation.rules().maximumLag();
    }

    private void handleNoCandidate(RankingResult ranking) {
        // a node whose agent was replaced may have the missing WAL (rule D2)
        Membership.replaceAgents(situation, draft);
        if (draft.hasChange()) {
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
                    + " again, or accept the data loss by running `pgbaton standby switchover` to one of these standbys: "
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

    private CandidateRanking ranking(LeaseEndProof leaseEnd) {
        return new CandidateRanking(
                situation.rules().maximumLag(), lag.end(), location(), initiator(), excluded(leaseEnd));
    }

    private Map<NodeId, Disqualification> excluded(LeaseEndProof leaseEnd) {
        Map<NodeId, Disqualification> excluded = new HashMap<>();
        if (initiator() instanceof ElectionInitiator.Automatic && lag.isUnknown()) {
            answers.promised().forEach(standby -> excluded.put(standby.node(), Disqualification.LAG_UNKNOWN));
        }
        excluded.putAll(exclusions().refused(answers.promised()));
        excluded.putAll(exclusions().byOrders(answers.promised()));
        excluded.putAll(proof.excluded());
        excluded.putAll(leaseEnd.excluded(answers.promised()));
        return excluded;
    }

    /// An operator who restarts the primary has requested no standby, so the limits of a failover apply.
    private ElectionInitiator initiator() {
        boolean operator = (freezing.cause() == Reason.SWITCHOVER_REQUESTED && !old.isRestart())
                || freezing.cause() == Reason.CHOSEN_BY_OPERATOR
                || freezing.cause() == Reason.LOSS_ACCEPTED;
        Phase.Switchover switchover = freezing.switchover();
        return operator && switchover != null
                ? new ElectionInitiator.ByOperator(switchover.to())
                : new ElectionInitiator.Automatic();
    }

    private CandidateExclusions exclusions() {
        return new CandidateExclusions(situation, freezing, initiator() instanceof ElectionInitiator.Automatic);
    }

    private String location() {
        return situation
                .view()
                .member(situation.primary())
                .map(member -> member.profile().election().location())
                .orElse("");
    }
}
