package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The changes to apply to [ServiceMemory] once a decision is stored.
public record MemoryUpdate(
        Map<Milestone, MonotonicTime> marked,
        Set<Milestone> cleared,
        Map<String, String> facts,
        Set<RequestId> settled,
        @Nullable Explanation explained) {

    public static final MemoryUpdate NONE = new MemoryUpdate(Map.of(), Set.of(), Map.of(), Set.of(), null);

    public MemoryUpdate {
        marked = Map.copyOf(marked);
        cleared = Set.copyOf(cleared);
        facts = Map.copyOf(facts);
        settled = Set.copyOf(settled);
    }

    static MemoryUpdate settling(RequestId request) {
        return new MemoryUpdate(Map.of(), Set.of(), Map.of(), Set.of(request), null);
    }
}
