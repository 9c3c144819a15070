package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.util.HashMap;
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

    /// Dates the commands from their read-back, because no agent sees them earlier. A slow transaction would
    /// otherwise be followed by a repetition, which delays the next decision and every claim.
    public MemoryUpdate readBackAt(MonotonicTime now) {
        Map<Milestone, MonotonicTime> dated = new HashMap<>(marked);
        dated.replaceAll((mark, decided) -> mark.isCommand() ? now : decided);
        return new MemoryUpdate(dated, cleared, facts, settled, explained);
    }

    static MemoryUpdate settling(RequestId request) {
        return new MemoryUpdate(Map.of(), Set.of(), Map.of(), Set.of(request), null);
    }
}
