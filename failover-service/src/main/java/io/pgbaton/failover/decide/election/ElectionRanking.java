package io.pgbaton.failover.decide.election;

import io.pgbaton.contracts.Reason;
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
import io.pgbaton.failover.decide.state.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Ranks the responses to one election, with the limits and exclusions that apply to it (rule F5).
record ElectionRanking(Situation situation, Phase.Freezing freezing, FreezeAnswers answers, LeaseEndProof leaseEnd) {

    RankingResult ofStandbys(List<Candidate> standbys) {
        // the commit proof then excludes every standby that lacks an acknowledged commit
        long limit = situation.state().leaseHistory().isFullySynchronous()
                ? Long.MAX_VALUE
                : situation.rules().maximumLag();
        return new CandidateRanking(limit, lag().end(), location(), initiator(), excluded()).rank(standbys);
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
        return byPosition(formerPrimaries(), excludedFormers());
    }

    /// Ignores the lag limit, priority 0 and `failover = manual`.
    RankingResult byPosition(List<Candidate> candidates, Map<NodeId, Disqualification> excluded) {
        return new CandidateRanking(
                        situation.rules().maximumLag(),
                        lag().end(),
                        location(),
                        new ElectionInitiator.ByOperator(null),
                        excluded)
                .rank(candidates);
    }

    /// Omits a former primary that lacks WAL which a standby streamed from it: its host was restored from a backup.
    List<Candidate> formerPrimaries() {
        return proof().eligibleFormerPrimaries(situation, answers.formerPrimaries()).stream()
                .filter(former -> ElectionInitiator.isEmergency(freezing)
                        || answers.promised().stream().noneMatch(standby -> isTooFarAhead(standby, former)))
                .toList();
    }

    private boolean isTooFarAhead(Candidate standby, Candidate former) {
        return !standby.isOnNewerTimelineThan(former)
                && standby.isAheadOf(former, situation.rules().maximumLag());
    }

    private Map<NodeId, Disqualification> excludedFormers() {
        Map<NodeId, Disqualification> excluded = new HashMap<>(exclusions().refused(formerPrimaries()));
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
                && lag().end()
                        .filter(end -> end.bytesAheadOf(former.furthest())
                                > situation.rules().maximumLag())
                        .isPresent();
    }

    private Map<NodeId, Disqualification> excluded() {
        Map<NodeId, Disqualification> excluded = new HashMap<>();
        if (isAutomatic() && lag().isUnknown()) {
            answers.promised().forEach(standby -> excluded.put(standby.node(), Disqualification.LAG_UNKNOWN));
        }
        excluded.putAll(exclusions().refused(answers.promised()));
        excluded.putAll(exclusions().byOrders(answers.promised()));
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
        return operator && switchover != null
                ? new ElectionInitiator.ByOperator(switchover.to())
                : new ElectionInitiator.Automatic();
    }

    CommitProof proof() {
        return CommitProof.in(situation, freezing, answers);
    }

    private LagReference lag() {
        return new LagReference(situation, freezing);
    }

    private CandidateExclusions exclusions() {
        return new CandidateExclusions(situation, freezing, isAutomatic());
    }

    private String location() {
        return situation
                .view()
                .member(situation.primary())
                .map(member -> member.profile().election().location())
                .orElse("");
    }
}
