package io.pgbaton.failover.decide.election;

import io.pgbaton.assessment.Candidate;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Situation;
import java.util.Optional;

/// Determines where the chosen candidate can fetch the WAL that is still on the old primary's disk (rule F5a).
final class WalTailSource {

    private WalTailSource() {}

    /// A switchover needs the tail too: the candidate may have lost its connection during the shutdown.
    ///
    /// The candidate must not be promoted without the tail if `required` is true, or if a switchover would lose
    /// WAL.
    static Optional<Decision.Tail> offer(
            Situation situation, Phase.Freezing freezing, Candidate chosen, boolean required) {
        NodeId old = situation.primary();
        // also check the stored phase: an instance that just took over may have no heartbeat of the old primary
        // yet
        boolean served = freezing.released()
                || (situation.lease() instanceof LeaseStatus.Released && situation.isReporting(old));
        boolean everPrimary = freezing.cause() != Reason.PROMOTION_TIMED_OUT;
        if (!served || !everPrimary || chosen.node().equals(old)) {
            return Optional.empty();
        }
        boolean needed = required || losesWalInSwitchover(situation, freezing, chosen);
        long timeoutMillis = situation.rules().timeouts().tailRescue().toMillis();
        return situation
                .view()
                .member(old)
                .map(ClusterView.Member::profile)
                .map(profile -> new Decision.Tail(old, profile.address().forPeers(), timeoutMillis, needed));
    }

    /// A position from before the release may be outdated. With synchronous replication, every eligible candidate
    /// has all acknowledged commits.
    private static boolean losesWalInSwitchover(Situation situation, Phase.Freezing freezing, Candidate chosen) {
        boolean reported = situation
                .of(situation.primary())
                .heartbeat()
                .filter(last ->
                        last.releases(situation.view().term()) && last.server().wal() != null)
                .isPresent();
        return freezing.cause() == Reason.SWITCHOVER_REQUESTED
                && situation.synchronousSets().isEmpty()
                && situation
                        .knownEnd(situation.primary())
                        .filter(end -> reported && end.compareTo(chosen.furthest()) <= 0)
                        .isEmpty();
    }
}
