package io.pgbaton.failover.run;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.Explanation;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The explanations of each cluster's latest decisions. They are read from the events, so every instance has all of
/// them.
public final class ExplanationStore {

    /// Older explanations are available only in the history database.
    private static final int MAX_PER_CLUSTER = 20;

    private final Map<ClusterId, Map<String, Explanation>> byEvent = new HashMap<>();

    /// Idempotent.
    synchronized void onEvent(ClusterEvent event) {
        String json = event.outcome().data().get(Explanation.IN_EVENT);
        boolean explains =
                event.knownKind().filter(EventKind.DECISION_EXPLAINED::equals).isPresent();
        if (explains
                && json != null
                && JsonCodec.read(json.getBytes(StandardCharsets.UTF_8), Explanation.class)
                        instanceof JsonCodec.Known<Explanation>(Explanation explanation)) {
            put(byEvent.computeIfAbsent(event.cluster(), _ -> new LinkedHashMap<>()), event.id(), explanation);
        }
    }

    private static void put(Map<String, Explanation> known, String event, Explanation explanation) {
        known.put(event, explanation);
        if (known.size() > MAX_PER_CLUSTER) {
            known.remove(known.keySet().iterator().next());
        }
    }

    /// Newest first.
    public synchronized List<Explanation> of(ClusterId cluster) {
        return new ArrayList<>(byEvent.getOrDefault(cluster, Map.of()).values()).reversed();
    }
}
