package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The service's in-memory record of its own actions. Safety does not depend on it: after a restart, the service
/// only repeats some commands and events.
///
/// `explained` is the explanation of the last choice, which is emitted once the chosen node is primary.
public record ServiceMemory(
        MonotonicTime phaseSince,
        Map<Milestone, MonotonicTime> marks,
        Map<String, String> facts,
        List<PendingRequest> pendingRequests,
        @Nullable Explanation explained) {

    /// A request that has not been accepted or refused yet.
    public record PendingRequest(Request request, MonotonicTime since) {}

    public ServiceMemory {
        marks = Map.copyOf(marks);
        facts = Map.copyOf(facts);
        pendingRequests = List.copyOf(pendingRequests);
    }

    static ServiceMemory none(MonotonicTime now) {
        return new ServiceMemory(now, Map.of(), Map.of(), List.of(), null);
    }

    public Optional<MonotonicTime> when(Milestone mark) {
        return Optional.ofNullable(marks.get(mark));
    }

    ServiceMemory phaseEntered(MonotonicTime now) {
        Map<Milestone, MonotonicTime> persistent = new HashMap<>(marks);
        persistent.keySet().removeIf(mark -> !mark.isPersistent());
        return new ServiceMemory(now, persistent, facts, pendingRequests, explained);
    }

    ServiceMemory marked(Milestone mark, MonotonicTime at) {
        Map<Milestone, MonotonicTime> more = new HashMap<>(marks);
        more.put(mark, at);
        return new ServiceMemory(phaseSince, more, facts, pendingRequests, explained);
    }

    ServiceMemory withRequest(Request request, MonotonicTime now) {
        if (pendingRequests.stream().anyMatch(pending -> pending.request().id().equals(request.id()))) {
            return this;
        }
        List<PendingRequest> more = new ArrayList<>(pendingRequests);
        more.add(new PendingRequest(request, now));
        return new ServiceMemory(phaseSince, marks, facts, more, explained);
    }

    ServiceMemory with(MemoryUpdate update) {
        Map<Milestone, MonotonicTime> kept = new HashMap<>(marks);
        kept.keySet().removeAll(update.cleared());
        kept.putAll(update.marked());
        Map<String, String> allFacts = new HashMap<>(facts);
        allFacts.putAll(update.facts());
        List<PendingRequest> open = pendingRequests.stream()
                .filter(pending -> !update.settled().contains(pending.request().id()))
                .toList();
        Explanation known = update.explained() == null ? explained : update.explained();
        return new ServiceMemory(phaseSince, kept, allFacts, open, known);
    }
}
