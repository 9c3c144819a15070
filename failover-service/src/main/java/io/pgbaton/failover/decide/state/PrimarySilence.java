package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.failover.evidence.ClusterEvidence;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.List;

/// Measures how long the primary has been silent. The end of a Kafka stall restarts the silence, unless the voters
/// have lost contact with the primary's agent too (rule F1a).
public final class PrimarySilence {

    private PrimarySilence() {}

    /// Zero if the cluster has no primary.
    public static Duration of(ClusterState state, FailoverRules rules, MonotonicTime now) {
        NodeId primary = state.view().reign().primary();
        if (primary == null) {
            return Duration.ZERO;
        }
        Duration excused = state.evidence().silence(primary, now);
        Duration actual = state.evidence().silenceAcrossStalls(primary, rules.silenceTimeout(), now);
        return actual.compareTo(excused) > 0 && isIsolated(state, primary, rules) ? actual : excused;
    }

    /// Whether the primary cannot hold its lease without the voters that have lost contact with it.
    private static boolean isIsolated(ClusterState state, NodeId primary, FailoverRules rules) {
        List<ClusterView.Member> outOfContact = state.view().members().stream()
                .filter(member -> hasLostContact(state.evidence(), member.node(), primary, rules.lease()))
                .toList();
        LeaseHistory history = state.leaseHistory();
        return !history.isKafkaOnly()
                && history.hasNoPeerRouteWithout(outOfContact)
                && history.graceWithout(outOfContact).isZero();
    }

    /// Only a heartbeat that was read after the stall counts.
    private static boolean hasLostContact(ClusterEvidence evidence, NodeId node, NodeId primary, Duration lease) {
        return evidence.of(node)
                .lastHeartbeat()
                .filter(last -> last.at().compareTo(evidence.renewal().assumed()) >= 0)
                .map(last -> last.heartbeat().sight())
                .filter(sight -> sight.primary().equals(primary) && hasNoResponseWithin(lease, sight))
                .isPresent();
    }

    private static boolean hasNoResponseWithin(Duration time, Heartbeat.Sight sight) {
        return sight.answeredMillisAgo() == null || sight.answeredMillisAgo() >= time.toMillis();
    }
}
