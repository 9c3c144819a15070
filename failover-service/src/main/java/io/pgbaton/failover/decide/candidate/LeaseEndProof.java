package io.pgbaton.failover.decide.candidate;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.assessment.Disqualification;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.failover.decide.state.LeaseExtension;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Determines whose promise ends the lease that the lost primary may still hold (rules F5, M1).
///
/// If the lease has certainly ended, any node can be chosen. If it has only lapsed on Kafka, the primary may still
/// hold it through grants from the standbys that it knows. Only such a standby withdraws a grant by promising.
///
/// `extendedBy` is the reason why the primary may still extend its lease although full renewals have ended (rules
/// L8, L9). While it is present, no other node may be chosen.
public record LeaseEndProof(Situation situation, boolean certain, Optional<Reason> extendedBy) {

    public static LeaseEndProof of(Situation situation, Phase.Freezing freezing) {
        boolean over = freezing.released()
                || situation.lease().hasCertainlyEnded()
                || hasCandidateSteppedDown(situation, freezing);
        if (over) {
            return new LeaseEndProof(situation, true, Optional.empty());
        }
        LeaseExtension extension = new LeaseExtension(situation);
        if (extension.mayRunStandalone()) {
            return new LeaseEndProof(situation, false, Optional.of(Reason.PRIMARY_MAY_BE_RUNNING));
        }
        // a request may need a node that grants nothing, so another node's promise must end the peer route (rule P6)
        boolean requested = freezing.switchover() != null || freezing.cause() == Reason.REQUESTED_NODE_FAILED;
        return new LeaseEndProof(
                situation,
                situation.state().leaseHistory().isKafkaOnly() || (requested && extension.haveFullRenewalsEnded()),
                extension.mayHoldMajority() ? Optional.of(Reason.GRACE_PERIOD) : Optional.empty());
    }

    /// Whether a failed candidate has promised the next term. It never became writable under its own term and
    /// cannot do so later, because it refuses a promotion below its promise (rules F7, F9).
    public static boolean hasCandidateSteppedDown(Situation situation, Phase.Freezing freezing) {
        NodeEvidence candidate = situation.of(situation.primary());
        return (freezing.cause() == Reason.PROMOTION_TIMED_OUT || neverBegan(situation))
                && !candidate.is(NodeCondition.WRITABLE)
                && !candidate.isDuplicate(situation.moment())
                && candidate
                        .answerTo(freezing.next())
                        .map(FreezeAnswer::position)
                        .isPresent();
    }

    /// Whether another node was the last primary and the current one was never seen writable. This is read from the
    /// view, because an operator's request can change the election's cause.
    private static boolean neverBegan(Situation situation) {
        ClusterView.Reign reign = situation.view().reign();
        ClusterView.Held before = reign.before();
        return reign.timeline() == null && before != null && !before.node().equals(reign.primary());
    }

    boolean allows(NodeId node) {
        return certain
                || situation
                        .view()
                        .member(node)
                        .filter(situation.state().leaseHistory()::neededGrantOf)
                        .isPresent();
    }

    public Map<NodeId, Disqualification> excluded(List<Candidate> candidates) {
        Map<NodeId, Disqualification> excluded = new HashMap<>();
        candidates.stream()
                .map(Candidate::node)
                .filter(node -> !allows(node))
                .forEach(node -> excluded.put(node, Disqualification.GRANT_NOT_NEEDED));
        return excluded;
    }
}
