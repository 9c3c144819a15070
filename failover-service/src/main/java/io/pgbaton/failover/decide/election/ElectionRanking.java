package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.assessment.CandidateRanking;
import io.pgbaton.assessment.CommitProof;
import io.pgbaton.assessment.Disqualification;
import io.pgbaton.assessment.ElectionInitiator;
import io.pgbaton.assessment.RankingResult;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.candidate.LeaseEndProof;
import io.pgbaton.failover.decide.state.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Ranks the responses to one election, with the limits and exclusions that apply to it (rule F5).
record ElectionRanking(Situation situation, Phase.Freezing freezing, FreezeAnswers answers, LeaseEndProof leaseEnd) {

    RankingResult ofStandbys(List<Candidate> standbys) {
        // the commit proof then excludes every standby that lacks an acknowledged commit
        long limit = situation.state().leaseHistory().isFullySynchronous()
                ? Long.MAX_VALUE
                : situation.rules().maximumLag();
        return new CandidateRanking(limit, knownEnd(), location(), initiator(), excluded()).rank(standbys);
    }

    /// Ranks standbys and former primaries together, by WAL position.
    RankingResult withFormers(List<Candidate> former) {
        List<Candidate> all = new ArrayList<>(former);
        all.addAll(answers.promised());
        Map<NodeId, Disqualification> excluded = excludedFormers();
        excluded.putAll(excluded());
        return byPosition(all, excluded);
    }

    RankingResult ofFormers() {
        return byPosition(
                lastWriterAfterFailedPromotion().map(List::of).orElseGet(this::formerPrimaries), excludedFormers());
    }

    /// Ignores the lag limit, priority 0 and `failover = manual`.
    RankingResult byPosition(List<Candidate> candidates, Map<NodeId, Disqualification> excluded) {
        return new CandidateRanking(
                        situation.rules().maximumLag(),
                        knownEnd(),
                        location(),
                        new ElectionInitiator.ByOperator(null),
                        excluded)
                .rank(candidates);
    }

    /// Omits a former primary that lacks WAL which a standby streamed from it: its host was restored from a backup.
    List<Candidate> formerPrimaries() {
        return proof().eligibleFormerPrimaries(situation.view(), answers.formerPrimaries()).stream()
                .filter(former -> ElectionInitiator.isEmergency(freezing)
                        || answers.promised().stream().noneMatch(standby -> isTooFarAhead(standby, former)))
                .toList();
    }

    /// Returns the last writable primary if every server has responded and none has more WAL. The failed candidates
    /// then have no commit of their own, and choosing them again could fail forever (rule F7a).
    private Optional<Candidate> lastWriterAfterFailedPromotion() {
        List<Candidate> all = Stream.concat(answers.promised().stream(), answers.formerPrimaries().stream())
                .toList();
        boolean applies = freezing.cause() == Reason.PROMOTION_TIMED_OUT
                && isAutomatic()
                && leaseEnd.certain()
                && situation.view().servers().stream()
                        .allMatch(member ->
                                all.stream().anyMatch(each -> each.node().equals(member.node())));
        return all.stream()
                .filter(former -> applies
                        && former.node().equals(situation.lastWriter())
                        && !situation.view().isPrimary(former.node())
                        && !former.refused())
                .filter(former -> all.stream()
                        .allMatch(other -> other.position()
                                        .timeline()
                                        .equals(former.position().timeline())
                                && !other.isAheadOf(former, 0)))
                .findFirst();
    }

    private boolean isTooFarAhead(Candidate standby, Candidate former) {
        return !standby.isOnNewerTimelineThan(former)
                && standby.isAheadOf(former, situation.rules().maximumLag());
    }

    private Map<NodeId, Disqualification> excludedFormers() {
        Map<NodeId, Disqualification> excluded = new HashMap<>(refused(formerPrimaries()));
        formerPrimaries().stream()
                .filter(this::isLaggingFailedCandidate)
                .forEach(former -> excluded.put(former.node(), Disqualification.LAG));
        return excluded;
    }

    /// A switchover chooses its target regardless of the lag, because the target must copy the missing WAL.
    private boolean isLaggingFailedCandidate(Candidate former) {
        return isAutomatic()
                && !former.node().equals(situation.lastWriter())
                && situation.synchronousSets().isEmpty()
                && !situation.isUnconfirmed(former.position().timeline())
                && knownEnd()
                        .filter(end -> end.bytesAheadOf(former.furthest())
                                > situation.rules().maximumLag())
                        .isPresent();
    }

    private Map<NodeId, Disqualification> excluded() {
        Map<NodeId, Disqualification> excluded = new HashMap<>();
        if (isAutomatic() && isLagUnknown()) {
            answers.promised().forEach(standby -> excluded.put(standby.node(), Disqualification.LAG_UNKNOWN));
        }
        excluded.putAll(refused(answers.promised()));
        excluded.putAll(excludedByOrders(answers.promised()));
        excluded.putAll(proof().excluded());
        excluded.putAll(leaseEnd.excluded(answers.promised()));
        return excluded;
    }

    boolean isAutomatic() {
        return initiator() instanceof ElectionInitiator.Automatic;
    }

    private ElectionInitiator initiator() {
        boolean operator = freezing.cause() == Reason.SWITCHOVER_REQUESTED || ElectionInitiator.isEmergency(freezing);
        Phase.Switchover switchover = freezing.switchover();
        return operator && switchover != null && !ElectionInitiator.isShutdown(switchover)
                ? new ElectionInitiator.ByOperator(switchover.to())
                : new ElectionInitiator.Automatic();
    }

    CommitProof proof() {
        return answers.commitProof(situation, freezing);
    }

    private String location() {
        return situation
                .view()
                .member(situation.primary())
                .map(member -> member.profile().election().location())
                .orElse("");
    }

    /// The WAL position against which the candidates' lag is measured (rule F5b). After a failed promotion this is
    /// still the position of the last writable primary, unless an administrator overrode it.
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
                && situation
                        .view()
                        .policy()
                        .commitsWaitFor()
                        .filter(set -> set.required() > 0)
                        .isEmpty();
    }

    /// Returns the candidates that their agents rejected. An operator's request overrides the validation command
    /// (rule F5), but not a promotion blocker.
    private Map<NodeId, Disqualification> refused(List<Candidate> candidates) {
        Map<NodeId, Disqualification> refused = new HashMap<>();
        candidates.stream().filter(Candidate::refused).map(Candidate::node).forEach(node -> {
            if (situation.of(node).promotionBlocker().isPresent()) {
                refused.put(node, Disqualification.PROMOTION_BLOCKED);
            } else if (isAutomatic()) {
                refused.put(node, Disqualification.REFUSED_BY_VALIDATION);
            }
        });
        return refused;
    }

    /// Returns the standbys that have priority 0, are evacuated or are at the standby site (rules P4, P5). They can
    /// still be voters, for example in strict synchronous mode.
    private Map<NodeId, Disqualification> excludedByOrders(List<Candidate> standbys) {
        Map<NodeId, Disqualification> excluded = new HashMap<>();
        if (!isAutomatic() && freezing.cause() != Reason.SWITCHOVER_REQUESTED) {
            return excluded;
        }
        ClusterView view = situation.view();
        boolean switchesSite = !isAutomatic()
                && Optional.ofNullable(freezing.switchover())
                        .map(Phase.Switchover::to)
                        .filter(view::isAtStandbySite)
                        .isPresent();
        standbys.stream()
                .map(Candidate::node)
                .filter(node -> !node.equals(situation.lastWriter()))
                .forEach(node ->
                        Disqualification.byOrders(view, node, switchesSite).ifPresent(why -> excluded.put(node, why)));
        standbys.stream()
                .filter(standby -> standby.profile().election().priority() == 0)
                .forEach(standby -> excluded.put(standby.node(), Disqualification.PRIORITY_ZERO));
        return excluded;
    }
}
