package io.pgbaton.agent.lease;

import io.pgbaton.contracts.id.NodeId;
import java.util.HashMap;
import java.util.Map;

/// The expiry of each voter's latest grant. `votes` are the grants that also count
/// towards a majority (rule L8).
record ReceivedGrants(Map<NodeId, Long> granted, Map<NodeId, Long> votes, ExcusedStandbys excused) {

    static final ReceivedGrants NONE = new ReceivedGrants(Map.of(), Map.of(), ExcusedStandbys.NONE);

    ReceivedGrants with(NodeId voter, long until, boolean vote) {
        return new ReceivedGrants(merged(granted, voter, until), vote ? merged(votes, voter, until) : votes, excused);
    }

    ReceivedGrants with(ExcusedStandbys next) {
        return new ReceivedGrants(granted, votes, next);
    }

    ReceivedGrants retaining(Voters voters) {
        return new ReceivedGrants(retained(granted, voters), retained(votes, voters), excused.retaining(voters));
    }

    private static Map<NodeId, Long> merged(Map<NodeId, Long> times, NodeId voter, long until) {
        Map<NodeId, Long> all = new HashMap<>(times);
        all.merge(voter, until, Math::max);
        return Map.copyOf(all);
    }

    private static Map<NodeId, Long> retained(Map<NodeId, Long> times, Voters voters) {
        Map<NodeId, Long> all = new HashMap<>(times);
        all.keySet().retainAll(voters.all());
        return Map.copyOf(all);
    }
}
