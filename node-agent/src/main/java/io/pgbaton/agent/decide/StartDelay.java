package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.report.NodeProfile;

/// Pure rules that delay the restart of a fenced server. Used by the [Reconciler].
final class StartDelay {

    /// The delay, unless the election ends earlier. Recovery would compete with the promotion and with serving this
    /// node's WAL tail (rule F5a).
    private static final long FAILOVER_DELAY_MILLIS = 1_000;

    /// The delay after a switchover, which normally finishes sooner, so that the server starts once and follows
    /// immediately. It also bounds the rollback if the standby cannot take over.
    private static final long SWITCHOVER_DELAY_MILLIS = 500;

    private final MoveSituation situation;
    private final DecisionLog log;
    private final ClusterView view;

    StartDelay(MoveSituation situation) {
        this.situation = situation;
        this.log = situation.log();
        this.view = log.view();
    }

    /// Whether to delay the start. The election waits only for electable standbys. This node is its last resort
    /// (rule F5), so there is no delay if no other node can be elected.
    boolean shouldWait() {
        boolean chosen = log.orders()
                .pending(Decision.Promote.class)
                .filter(command -> situation.state().mayPromote(command.term()))
                .isPresent();
        long delayMillis = isSwitchover() ? SWITCHOVER_DELAY_MILLIS : FAILOVER_DELAY_MILLIS;
        return !chosen && !isRestart() && situation.history().fencedMillisAgo() < delayMillis && canAnotherBeChosen();
    }

    private boolean isRestart() {
        Phase.Switchover switchover = switch (view.phase()) {
            case Phase.Stopping stopping -> stopping.switchover();
            case Phase.Freezing freezing -> freezing.switchover();
            case Phase.Unregistered _, Phase.Steady _, Phase.Promoting _, Phase.Halted _ -> null;
        };
        return switchover != null && log.self().equals(switchover.to());
    }

    private boolean isSwitchover() {
        return view.phase() instanceof Phase.Freezing freezing && freezing.switchover() != null;
    }

    private boolean canAnotherBeChosen() {
        return view.members().stream()
                .filter(member -> !member.node().equals(log.self()) && member.electable())
                .map(ClusterView.Member::profile)
                .filter(profile -> profile.kind() == NodeProfile.Kind.SERVER)
                .anyMatch(profile ->
                        profile.election().automatic() && profile.election().priority() > 0);
    }
}
