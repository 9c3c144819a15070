package io.pgbaton.failover.decide.membership;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.decide.state.LeaseExtension;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeEvidence;
import io.pgbaton.failover.evidence.SecondAgent;
import java.util.Objects;
import java.util.Optional;

/// Decides when a new agent takes over a node (rule D2). The current agent must be silent. The new agent must
/// report its installation ID, which confirms that it is reachable at its advertised address.
///
/// The new agent knows nothing about a primary's lease. It therefore takes over the primary only during an open
/// election, in which it gives up that term, and only when neither heartbeats nor grants can extend the lease.
public final class AgentReplacement {

    private AgentReplacement() {}

    /// Returns the profile of the agent that takes over `member`, if there is one.
    static Optional<NodeProfile> of(Situation situation, ClusterView.Member member) {
        boolean isPrimary = situation.view().isPrimary(member.node());
        boolean electionOpen = situation.view().phase() instanceof Phase.Freezing;
        return successor(situation, member)
                .filter(next -> !isPrimary || (electionOpen && isLeaseGone(situation, member, next)));
    }

    /// Whether a new election would find a new agent on the lost primary's host.
    public static boolean isPrimaryReplaced(Situation situation) {
        return situation
                .view()
                .member(situation.primary())
                .flatMap(member -> successor(situation, member).filter(next -> isLeaseGone(situation, member, next)))
                .isPresent();
    }

    private static Optional<NodeProfile> successor(Situation situation, ClusterView.Member member) {
        NodeEvidence node = situation.of(member.node());
        boolean silent = situation
                        .evidence()
                        .silence(member.node(), situation.moment())
                        .compareTo(situation.rules().silenceTimeout())
                >= 0;
        return node.activeSecondAgent(situation.moment())
                .flatMap(SecondAgent::profile)
                .filter(_ -> silent)
                .filter(profile -> profile.installation() != null)
                .filter(profile ->
                        !Objects.equals(profile.installation(), member.profile().installation()));
    }

    /// Full renewals have ended, and no extension is possible (rules L2, L8, L9). A standalone lease has no time
    /// limit, so it counts as ended only when the successor listens at the address of the agent that held it.
    private static boolean isLeaseGone(Situation situation, ClusterView.Member primary, NodeProfile successor) {
        LeaseExtension extension = new LeaseExtension(situation);
        boolean sameAddress = successor
                .address()
                .forPeers()
                .equals(primary.profile().address().forPeers());
        return situation.lease().hasCertainlyEnded()
                || (extension.haveFullRenewalsEnded()
                        && !extension.mayHoldMajority()
                        && (sameAddress || !extension.mayRunStandalone()));
    }
}
