package io.pgbaton.failover.decide.candidate;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.failover.decide.state.LeaseExtension;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.Optional;

/// Determines whether the lease of the lost primary has ended (rules F6, M1).
///
/// If it has `certain`ly ended, any node can be chosen. If it has only lapsed on Kafka, the primary may still hold it
/// through grants from the standbys that it knows, until one of those promises.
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
        return new LeaseEndProof(
                situation,
                situation.state().leaseHistory().isKafkaOnly() || extension.haveFullRenewalsEnded(),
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

    /// The view's primary does not compete with its own lease.
    public boolean allows(NodeId node) {
        return certain || situation.view().isPrimary(node);
    }
}
