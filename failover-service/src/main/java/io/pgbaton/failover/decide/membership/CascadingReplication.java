package io.pgbaton.failover.decide.membership;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.StandingOrders;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Chooses the upstream of a cascaded standby (repmgr's `upstream_node_id`): the configured upstream while that
/// node is streaming, and otherwise the primary. A cascaded standby is not electable, because its upstream always
/// has at least as much WAL.
public record CascadingReplication(Situation situation) {

    /// A reconnecting WAL receiver or a restarting agent must not move the downstream standbys.
    private static final Duration MIN_OUTAGE = Duration.ofSeconds(5);

    /// Each move costs a reconnection, and an upstream that has just recovered may fail again.
    private static final Duration MIN_STABLE_TIME = Duration.ofSeconds(30);

    @Nullable
    NodeId upstreamOf(ClusterView.Member member, NodeProfile profile) {
        NodeId current = member.upstream();
        if (current == null) {
            return null;
        }
        return configuredUpstream(member, profile)
                .filter(node -> node.equals(current) ? !situation.isDetached(node, MIN_OUTAGE) : isStable(node))
                .orElse(situation.primary());
    }

    /// An operator's request overrides the configuration. An unregistered or stopped node is never an upstream.
    private Optional<NodeId> configuredUpstream(ClusterView.Member member, NodeProfile profile) {
        StandingOrders orders = situation.orders();
        Optional<NodeId> named = orders.courseOf(member.node())
                .map(course -> Optional.ofNullable(course.upstream()))
                .orElseGet(() -> Optional.ofNullable(profile.upstream())
                        .or(() -> new StandbySite(situation).upstreamOf(member.node())));
        return named.filter(situation::isServer)
                .filter(node -> !orders.unregistered().contains(node)
                        && !orders.resting().contains(node))
                .filter(node -> !situation.of(node).isDuplicate(situation.moment()))
                .filter(node -> leadsToPrimary(node, member.node()));
    }

    /// Returns why `node` cannot stream from `upstream` at the moment, or null if it can.
    @Nullable
    public String objection(NodeId node, NodeId upstream) {
        String name = situation.name(upstream);
        if (!situation.isServer(upstream) || upstream.equals(node)) {
            return "node " + upstream + " is not another server of this cluster";
        }
        if (situation.view().isPrimary(upstream)) {
            return null;
        }
        if (!leadsToPrimary(upstream, node)) {
            return name + " streams from " + situation.name(node) + ", so this would create a replication cycle";
        }
        boolean streams =
                situation.isReporting(upstream) && situation.of(upstream).is(NodeCondition.STREAMING);
        return streams ? null : name + " is not streaming";
    }

    /// Detects replication cycles.
    private boolean leadsToPrimary(NodeId upstream, NodeId without) {
        Optional<NodeId> next = Optional.of(upstream);
        for (int steps = 0; steps <= situation.view().members().size(); steps++) {
            if (next.isEmpty() || next.get().equals(without)) {
                return false;
            }
            if (situation.view().isPrimary(next.get())) {
                return true;
            }
            next = situation.view().member(next.get()).flatMap(member -> Optional.ofNullable(member.upstream()));
        }
        return false;
    }

    private boolean isStable(NodeId node) {
        return situation.isReporting(node)
                && situation
                        .of(node)
                        .lastHeartbeat()
                        .filter(last -> last.condition() == NodeCondition.STREAMING)
                        .filter(last -> last.lasted(situation.moment()).compareTo(MIN_STABLE_TIME) >= 0)
                        .isPresent();
    }
}
