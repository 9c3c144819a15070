package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.decision.ClusterView;
import java.time.Duration;
import java.util.List;

/// Determines whether a primary that has lost Kafka can still extend its lease: on a majority of the voters (rule L8),
/// or alone (rule L9). Applies while an election is open.
public record LeaseExtension(Situation situation) {

    private static final Milestone GRACE_START = Milestone.of(Milestone.Kind.PEER_ROUTE_ENDED);

    /// Whether neither Kafka nor the electable standbys together can renew the lease (rules L1, L2).
    public boolean haveFullRenewalsEnded() {
        return situation.lease().hasEnded() && situation.state().leaseHistory().hasNoPeerRouteWithout(promised());
    }

    /// Whether the peer route ends when every reachable node has promised.
    public boolean canEndPeerRoute() {
        return situation
                .state()
                .leaseHistory()
                .hasNoPeerRouteWithout(situation.view().members().stream()
                        .filter(member -> situation.isReporting(member.node())
                                || promised().contains(member))
                        .toList());
    }

    /// Starts the grace period. The primary's last full renewal has already expired, so its own grace period ends
    /// earlier.
    public void startGracePeriod(DecisionBuilder draft) {
        if (!situation.isMarked(GRACE_START) && haveFullRenewalsEnded()) {
            draft.mark(GRACE_START);
        }
    }

    public boolean mayRunStandalone() {
        return situation.view().policy().leaseTerms().standalone();
    }

    public boolean mayHoldMajority() {
        Duration grace = grace();
        Duration withDrift = Duration.ofNanos(
                (long) (grace.toNanos() * (1 + situation.rules().drift())));
        return grace.isPositive() && !(situation.isMarked(GRACE_START) && situation.isDue(GRACE_START, withDrift));
    }

    /// The grace period that the election must wait for; zero when enough voters have promised.
    public Duration grace() {
        return situation.state().leaseHistory().graceWithout(promised());
    }

    /// The members that have promised a newer term, and therefore grant the primary nothing.
    private List<ClusterView.Member> promised() {
        return situation.view().members().stream()
                .filter(member -> !situation.view().isPrimary(member.node()))
                .filter(member -> !situation.of(member.node()).isDuplicate(situation.moment()))
                .filter(member -> situation
                        .of(member.node())
                        .hasPromisedAbove(situation.view().term()))
                .toList();
    }
}
