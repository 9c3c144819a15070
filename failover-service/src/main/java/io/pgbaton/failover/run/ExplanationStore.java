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
import java.util.SequencedMap;

/// The explanations of each cluster's latest decisions. They are read from the events, so every instance has all of
/// them. Few are ever requested, so they are stored as JSON and decoded on request.
public final class ExplanationStore {

    /// Older explanations are available only in the history database.
    private static final int MAX_PER_CLUSTER = 20;

    private final Map<ClusterId, SequencedMap<String, String>> byEvent = new HashMap<>();

    /// Idempotent.
    synchronized void onEvent(ClusterEvent event) {
        String json = event.outcome().data().get(Explanation.IN_EVENT);
        if (json != null
                && event.knownKind()
                        .filter(EventKind.DECISION_EXPLAINED::equals)
                        .isPresent()) {
            SequencedMap<String, String> known = byEvent.computeIfAbsent(event.cluster(), _ -> new LinkedHashMap<>());
            known.put(event.id(), json);
            if (known.size() > MAX_PER_CLUSTER) {
                known.pollFirstEntry();
            }
        }
    }

    /// Newest first.
    public List<Explanation> of(ClusterId cluster) {
        List<Explanation> explanations = new ArrayList<>();
        for (String json : stored(cluster).reversed()) {
            if (JsonCodec.read(json.getBytes(StandardCharsets.UTF_8), Explanation.class)
                    instanceof JsonCodec.Known<Explanation>(Explanation explanation)) {
                explanations.add(explanation);
            }
        }
        return explanations;
    }

    private synchronized List<String> stored(ClusterId cluster) {
        Map<String, String> known = byEvent.get(cluster);
        return known == null ? List.of() : List.copyOf(known.values());
    }
}
