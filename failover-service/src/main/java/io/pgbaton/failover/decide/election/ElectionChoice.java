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
import io.pgbaton.failover.decide.explain.ExplanationBuilder;
import io.pgbaton.failover.decide.membership.Membership;
import io.pgbaton.failover.decide.result.DecisionBuilder;
import io.pgbaton.failover.decide.result.EventDraft;
import io.pgbaton.failover.decide.result.SwitchoverEvents;
import io.pgbaton.failover.decide.state.LeaseFinding;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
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

    public ElectionChoice(Situation situation, Phase.Freezing freezing, FreezeAnswers answers, DecisionBuilder draft) {
        this.situation = situation;
        this.freezing = freezing;
        this.answers = answers;
        this.draft = draft;
        this.proof = CommitProof.in(situation, freezing, answers);
        this.lag = new LagReference(situation, freezing);
    }

    public void choose(LeaseEndProof leaseEnd) {
        if (freezing.cause() == Reason.FAILED_OVER_LATELY) {
            resumeOldPrimary();
            return;
        }
        RankingResult ranking = ranking(leaseEnd).rank(answers.promised());
        Optional<Candidate> chosen = ranking.chosen();
        OldPrimaryPreference old = new OldPrimaryPreference(situation, freezing, answers);
        boolean automatic = initiator() instanceof ElectionInitiator.Automatic;
        boolean alone = old.isAlone(automatic);
        boolean oldFirst = alone || old.matters(automatic);
        if (oldFirst && old.isOnItsWay(alone)) {
            ElectionCommands.askAgain(situation, draft, freezing);
            return;
        }
        if (oldFirst) {
            List<Candidate> former = oldPrimaries(alone);
            RankingResult together = rankingWithFormers(leaseEnd, former);
            if (together.chosen().filter(former::contains).isPresent()) {
                if (alone) {
                    draft.mark(Milestone.of(Milestone.Kind.ALONE_CHOSEN));
                }
                takeFormer(together, alone ? Reason.ALONE_ON_TIMELINE : Reason.OLD_PRIMARY_AGAIN);
                return;
            }
        }
        if (chosen.isPresent()) {
            Decision.Tail tail = WalTailSource.offer(situation, freezing, chosen.get(), old.matters(automatic))
                    .orElse(null);
            ElectionCommands.promote(
                    situation,
                    draft,
                    freezing,
                    new ElectionCommands.Choice(chosen.get(), ranking.reason(), ranking.account(), tail));
            draft.explain(explaining().chosen(chosen.get(), ranking.reason(), ranking.weighed()));
            return;
        }
        if (!formers().isEmpty()) {
            chooseFormer(ranking);
            return;
        }
        chooseNobody(ranking);
    }

    /// The flapping limit keeps the role where it is (rule F11).
    private void resumeOldPrimary() {
        List<Candidate> old = formers().stream()
                .filter(former -> situation.view().isPrimary(former.node()))
                .toList();
        RankingResult ranking = byWhatTheyHold(Map.of()).rank(old);
        if (ranking.chosen().isPresent()) {
            takeFormer(ranking, Reason.OLD_PRIMARY_AGAIN);
        } else {
            ElectionCommands.askAgain(situation, draft, freezing);
        }
    }

    /// Chooses the fenced old primary, which has the most WAL, when no standby can be chosen.
    private void chooseFormer(RankingResult standbys) {
        RankingResult among = byWhatTheyHold(refused(formers())).rank(formers());
        if (among.chosen().isEmpty()) {
            chooseNobody(standbys);
            return;
        }
        List<Explanation.Weighed> weighed = new ArrayList<>(among.weighed());
        weighed.addAll(standbys.weighed());
        String account = answers.promised().isEmpty() ? among.account() : among.account() + "; " + standbys.account();
        takeFormer(new RankingResult(among.chosen(), among.reason(), account, weighed), Reason.OLD_PRIMARY_AGAIN);
    }

    private void takeFormer(RankingResult ranking, Reason reason) {
        Candidate former = ranking.chosen().orElseThrow();
        ElectionCommands.promote(
                situation, draft, freezing, new ElectionCommands.Choice(former, reason, ranking.account(), null));
        draft.explain(explaining().chosen(former, reason, ranking.weighed()));
    }

    /// Omits a candidate whose promotion just failed. It was never primary, unless it is `alone` on the timeline
    /// that it opened.
    private List<Candidate> oldPrimaries(boolean alone) {
        boolean failed = freezing.cause() == Reason.PROMOTION_TIMED_OUT && !alone;
        return formers().stream()
                .filter(former -> !failed || !situation.view().isPrimary(former.node()))
                .toList();
    }

    /// Ranks standbys and former primaries together, by WAL position.
    private RankingResult rankingWithFormers(LeaseEndProof leaseEnd, List<Candidate> former) {
        List<Candidate> all = new ArrayList<>(former);
        all.addAll(answers.promised());
        Map<NodeId, Disqualification> barred = new HashMap<>(refused(formers()));
        barred.putAll(barred(leaseEnd));
        return byWhatTheyHold(barred).rank(all);
    }

    /// Ignores the lag limit and `failover = manual`.
    private CandidateRanking byWhatTheyHold(Map<NodeId, Disqualification> barred) {
        return new CandidateRanking(
                Long.MAX_VALUE, Optional.empty(), location(), new ElectionInitiator.ByOperator(null), barred);
    }

    /// Omits a former primary that lacks WAL which a standby streamed from it: its host was restored from a backup.
    private List<Candidate> formers() {
        boolean automatic = initiator() instanceof ElectionInitiator.Automatic;
        return proof.formers(situation, answers.lastResort()).stream()
                .filter(former ->
                        !automatic || answers.promised().stream().noneMatch(standby -> hasTooMuchMore(standby, former)))
                .toList();
    }

    private boolean hasTooMuchMore(Candidate standby, Candidate former) {
        return standby.position().timeline().equals(former.position().timeline())
                && standby.furthest().bytesAheadOf(former.furthest())
                        > situation.rules().maximumLag();
    }

    private void chooseNobody(RankingResult ranking) {
        // a node whose agent was replaced may have the missing WAL (rule D2)
        Membership.succeed(situation, draft);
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
                    + ranking.account();
            halt(ranking, advice);
            return;
        }
        goOnWaiting(ranking);
    }

    /// A standby that has not promised may have the only copy of an acknowledged commit (rule S3).
    private void waitForProof(RankingResult ranking) {
        String missing = proof.missing().stream().map(situation::name).collect(Collectors.joining(", "));
        RankingResult outcome = new RankingResult(
                Optional.empty(),
                Reason.SYNCHRONOUS_QUORUM_MISSING,
                ranking.account() + "; no response from: " + missing,
                ranking.weighed());
        if (situation.phaseLasted(situation.rules().timeouts().promotion())
                && answers.alive().isEmpty()) {
            String advice = "bring back " + missing + " or " + situation.primaryName()
                    + ", or accept the data loss by running `pgbaton cluster accept-loss`";
            halt(outcome, advice);
            return;
        }
        goOnWaiting(outcome);
    }

    private void goOnWaiting(RankingResult outcome) {
        if (situation.phaseLasted(situation.rules().timeouts().election())) {
            new ElectionEvents(situation, freezing, answers, draft).refuseOnce(outcome);
        }
        ElectionCommands.askAgain(situation, draft, freezing);
    }

    /// Whether the old primary's agent is reporting and has fenced it. The node will return as a standby with all
    /// WAL.
    private boolean mayFormerReturn() {
        return situation.lease() instanceof LeaseFinding.Released
                && situation.isHeard(situation.primary())
                && !situation.phaseLasted(situation.rules().timeouts().promotion());
    }

    private void halt(RankingResult outcome, String remedy) {
        String advice = remedy + HALT_HELP;
        Reason reason = outcome.reason();
        String account = outcome.account();
        draft.phase(new Phase.Halted(reason, advice), new DecisionBuilder.Why(reason, account));
        draft.tell(
                EventDraft.of(EventKind.FAILOVER_HALTED, "Failover halted: " + reason.meaning() + " (" + account + ")")
                        .failed()
                        .because(reason)
                        .with("candidates", account)
                        .with("advice", advice));
        draft.explainNow(explaining().nobody(Explanation.Kind.HALTED, outcome), "");
        SwitchoverEvents.fail(draft, freezing.switchover(), reason);
    }

    private ExplanationBuilder explaining() {
        return new ExplanationBuilder(situation, freezing, answers);
    }

    private CandidateRanking ranking(LeaseEndProof leaseEnd) {
        return new CandidateRanking(
                situation.rules().maximumLag(), lag.end(), location(), initiator(), barred(leaseEnd));
    }

    private Map<NodeId, Disqualification> barred(LeaseEndProof leaseEnd) {
        Map<NodeId, Disqualification> barred = new HashMap<>();
        if (initiator() instanceof ElectionInitiator.Automatic && lag.isUnknown()) {
            answers.promised().forEach(standby -> barred.put(standby.node(), Disqualification.LAG_UNKNOWN));
        }
        barred.putAll(refused(answers.promised()));
        barred.putAll(proof.barred());
        barred.putAll(leaseEnd.barred(answers.promised()));
        return barred;
    }

    private ElectionInitiator initiator() {
        boolean operator = freezing.cause() == Reason.SWITCHOVER_REQUESTED
                || freezing.cause() == Reason.CHOSEN_BY_OPERATOR
                || freezing.cause() == Reason.LOSS_ACCEPTED;
        Phase.Switchover switchover = freezing.switchover();
        return operator && switchover != null
                ? new ElectionInitiator.ByOperator(switchover.to())
                : new ElectionInitiator.Automatic();
    }

    /// Returns the candidates that their validation command rejected. An operator's request overrides it (rule F5).
    private Map<NodeId, Disqualification> refused(List<Candidate> candidates) {
        return initiator() instanceof ElectionInitiator.ByOperator
                ? Map.of()
                : candidates.stream()
                        .filter(Candidate::refused)
                        .collect(Collectors.toMap(Candidate::node, _ -> Disqualification.REFUSED_BY_VALIDATION));
    }

    private String location() {
        return situation
                .view()
                .member(situation.primary())
                .map(member -> member.profile().election().location())
                .orElse("");
    }
}
