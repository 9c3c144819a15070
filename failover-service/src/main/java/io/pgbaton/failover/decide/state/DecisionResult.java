package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import java.util.List;
import java.util.Optional;

/// The output of one decision. `decisions` and `events` are written in one transaction, and `memoryUpdate` is
/// applied after it commits. `barrier` requests a marker that proves that the given node is silent (rule F2).
public record DecisionResult(
        List<Decision> decisions, List<ClusterEvent> events, MemoryUpdate memoryUpdate, Optional<NodeId> barrier) {

    public DecisionResult {
        decisions = List.copyOf(decisions);
        events = List.copyOf(events);
    }

    /// Whether there is nothing to write.
    public boolean isEmpty() {
        return decisions.isEmpty() && events.isEmpty();
    }

    public Optional<Decision.ViewChanged> change() {
        return decisions.stream()
                .filter(Decision.ViewChanged.class::isInstance)
                .map(Decision.ViewChanged.class::cast)
                .findFirst();
    }
}
