package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.assessment.CandidateRanking;
import io.pgbaton.assessment.Disqualification;
import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.assessment.RankingResult;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Defect;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.candidate.LeaseEndProof;
import io.pgbaton.failover.decide.candidate.WalHolders;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Ranks the responses to one election (rule F5). It first excludes the nodes that are not safe, and those that must
/// not be promoted. Among the others, it then prefers one.
record ElectionRanking(Situation situation, Phase.Freezing freezing, FreezeAnswers answers, LeaseEndProof leaseEnd) {

    WalHolders holders() {
        return new WalHolders(situation, freezing, answers);
    }

    RankingResult best() {
        List<Candidate> all = answers.all();
        CandidateRanking ranking = excluding(node -> forbidden(node).or(() -> unsafe(node)));
        // an administrator who accepts a loss gets the node with the most WAL
        return (freezing.cause() == Reason.LOSS_ACCEPTED ? ranking : withPreferences(ranking, all)).rank(all);
    }

    /// Checks the one node that an operator has requested.
    RankingResult requested(Candidate node) {
        return excluding(one -> one.resumes() ? unsafe(one) : forbidden(one).or(() -> unsafe(one)))
                .rank(List.of(node));
    }

    private CandidateRanking excluding(Function<Candidate, Optional<Disqualification>> objection) {
        Map<NodeId, Disqualification> excluded = new HashMap<>();
        answers.all().forEach(node -> objection.apply(node).ifPresent(why -> excluded.put(node.node(), why)));
        String location = situation.view().locationOf(situation.primary()).orElse("");
        return new CandidateRanking(lagLimit(), knownEnd(), location, initiator(), excluded);
    }

    /// Whether the old lease has ended, and whether the node can obtain every commit.
    private Optional<Disqualification> unsafe(Candidate node) {
        if (!leaseEnd.allows(node.node())) {
            return Optional.of(Disqualification.GRANT_NOT_NEEDED);
        }
        if (node.resumes()
                && freezing.cause() != Reason.LOSS_ACCEPTED
                && !holders().isIntact(node)) {
            return Optional.of(Disqualification.RESTORED);
        }
        if (holders().proof().isMissing()) {
            return Optional.of(Disqualification.NOT_SYNCHRONOUS);
        }
        return Optional.of(Disqualification.LAG_UNKNOWN).filter(_ -> isAutomatic() && isLagUnknown());
    }

    /// An operator's request overrides the validation command, but not a promotion blocker. Nodes that have priority
    /// 0, are evacuated or are at the standby site can still be voters (rules P4, P5).
    private Optional<Disqualification> forbidden(Candidate node) {
        boolean ordersApply = !node.resumes() && (isAutomatic() || freezing.cause() == Reason.SWITCHOVER_REQUESTED);
        if (ordersApply && node.profile().election().priority() == 0) {
            return Optional.of(Disqualification.PRIORITY_ZERO);
        }
        return Disqualification.byOrders(situation.view(), node.node(), switchesSite())
                .filter(_ -> ordersApply)
                .or(() -> Optional.of(Disqualification.NOT_ELECTABLE)
                        .filter(_ -> answers.others().contains(node)))
                .or(() -> situation
                        .of(node.node())
                        .promotionBlocker()
                        .filter(_ -> node.refused())
                        .map(_ -> Disqualification.PROMOTION_BLOCKED))
                .or(() -> Optional.of(Disqualification.REFUSED_BY_VALIDATION)
                        .filter(_ -> node.refused() && isAutomatic()));
    }

    private boolean switchesSite() {
        return initiator() instanceof ElectionInitiator.ByOperator(NodeId to)
                && to != null
                && situation.view().isAtStandbySite(to);
    }

    /// These preferences outweigh the WAL position, because the chosen node copies the WAL that it lacks.
    private CandidateRanking withPreferences(CandidateRanking eligible, List<Candidate> all) {
        CandidateRanking ranking = eligible;
        for (Candidate failed : failedLatestFirst(all)) {
            ranking = ranking.avoiding(failed::equals, Disqualification.FAILED_BEFORE, all);
        }
        boolean moves =
                freezing.cause() == Reason.SWITCHOVER_REQUESTED || freezing.cause() == Reason.CHOSEN_BY_OPERATOR;
        ranking = ranking.avoiding(node -> moves && node.resumes(), Disqualification.OUTGOING, all)
                .avoiding(this::isAsynchronous, Disqualification.ASYNCHRONOUS, all);
        WalSources sources = new WalSources(situation, freezing, answers);
        if (sources.isPrimaryTailRequired()) {
            for (Defect.Impact impact : List.of(Defect.Impact.values()).reversed()) {
                ranking = ranking.avoiding(
                        node -> node.defect() != null && node.impact() == impact, Disqualification.UNFIT, all);
            }
        }
        return !sources.prefersRestart() && standbyQualifies()
                ? ranking.avoiding(Candidate::resumes, Disqualification.OUTGOING, all)
                : ranking;
    }

    /// A primary that has failed is likely to fail again, so it yields to a standby that would qualify without it.
    private boolean standbyQualifies() {
        return !answers.formerPrimaries().isEmpty()
                && new ElectionRanking(situation, freezing, answers.withoutFormerPrimaries(), leaseEnd)
                        .best()
                        .chosen()
                        .isPresent();
    }

    /// The candidates take turns, so that one that always fails cannot block the others (rule E3).
    private List<Candidate> failedLatestFirst(List<Candidate> all) {
        Function<Candidate, Optional<MonotonicTime>> failure =
                node -> situation.view().isPrimary(node.node()) && freezing.cause() == Reason.PROMOTION_TIMED_OUT
                        ? Optional.of(situation.moment())
                        : situation.state().memory().when(Milestone.of(Milestone.Kind.PROMOTION_FAILED, node.node()));
        return all.stream()
                .filter(node -> failure.apply(node).isPresent())
                .sorted(Comparator.comparing(
                                (Candidate node) -> failure.apply(node).orElseThrow())
                        .reversed())
                .toList();
    }

    private boolean isAsynchronous(Candidate node) {
        List<ClusterPolicy.Synchronous> sets = situation.synchronousSets();
        return !node.resumes() && !sets.isEmpty() && sets.stream().noneMatch(set -> set.has(node.node()));
    }

    boolean isAutomatic() {
        return initiator() instanceof ElectionInitiator.Automatic;
    }

    private ElectionInitiator initiator() {
        return ElectionInitiator.of(freezing);
    }

    /// The limit applies to the WAL that no responder has, because the chosen node copies the rest (rule F5b).
    private long lagLimit() {
        long limit = situation.rules().maximumLag();
        boolean met = situation.state().leaseHistory().isFullySynchronous()
                || holders().hasLastWrites()
                || holders()
                        .source()
                        .flatMap(node -> knownEnd().filter(end -> end.bytesAheadOf(node.furthest()) <= limit))
                        .isPresent();
        return met ? Long.MAX_VALUE : limit;
    }

    /// After a failed promotion this is still the position of the last writer, unless an administrator overrode it.
    private Optional<Lsn> knownEnd() {
        NodeId lastWriter =
                freezing.switchover() != null && freezing.switchover().inEmergency() ? null : situation.lastWriter();
        return Stream.concat(Stream.of(situation.primary()), Stream.ofNullable(lastWriter))
                .flatMap(node -> situation.knownEnd(node).stream())
                .reduce(Lsn::furthest);
    }

    /// Synchronous standbys need no reference: they have every acknowledged commit.
    private boolean isLagUnknown() {
        return knownEnd().isEmpty()
                && !holders().hasLastWrites()
                && situation
                        .view()
                        .policy()
                        .commitsWaitFor()
                        .filter(set -> set.required() > 0)
                        .isEmpty();
    }
}
