package io.pgbaton.failover.decide.membership;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.operation.OperationAction;
import io.pgbaton.contracts.operation.OperationTask;
import io.pgbaton.failover.decide.state.Situation;
import java.util.Optional;

/// Arranges the site without the primary: its leader streams from the primary, and its other nodes from the
/// leader (rule P5).
public record StandbySite(Situation situation) {

    /// Returns the leader, which keeps its role for as long as it is attached.
    public Optional<NodeId> leader() {
        ClusterView view = situation.view();
        return view.members().stream()
                .filter(member -> view.isAtStandbySite(member.node())
                        && situation.primary().equals(member.upstream()))
                .filter(member -> member.profile().election().priority() > 0 && !isWithdrawn(member.node()))
                .filter(member -> !situation.isDetached(member.node(), Membership.MIN_DETACHED_TIME))
                .filter(member -> !followsAnotherAtSite(member))
                .min(view.leaderPreference())
                .map(ClusterView.Member::node);
    }

    /// As the leader, such a node would form a cycle with its upstream.
    private boolean followsAnotherAtSite(ClusterView.Member member) {
        return situation
                .orders()
                .courseOf(member.node())
                .map(course -> Optional.ofNullable(course.upstream()))
                .orElseGet(() -> Optional.ofNullable(member.profile().upstream()))
                .filter(situation.view()::isAtStandbySite)
                .isPresent();
    }

    /// Returns the leader if `node` should stream from it. Synchronous standbys must stay on the primary, and so
    /// must all nodes before a site switch.
    Optional<NodeId> upstreamOf(NodeId node) {
        boolean cascades = situation.view().isAtStandbySite(node)
                && !isSwitching()
                && situation.view().policy().commitsWaitFor().stream().noneMatch(set -> set.has(node));
        return cascades ? leader().filter(leader -> !leader.equals(node)) : Optional.empty();
    }

    /// Whether an operator's order keeps `node` from being electable.
    boolean excludes(NodeId node) {
        return isWithdrawn(node) || (situation.view().isAtStandbySite(node) && !isSwitching());
    }

    private boolean isWithdrawn(NodeId node) {
        return situation.isWithdrawn(node) || situation.view().isEvacuated(node);
    }

    private boolean isSwitching() {
        OperationTask task = situation.managed().task();
        return task != null && task.work() != null && task.operation().action() instanceof OperationAction.SwitchSite;
    }
}
