package io.pgbaton.notifier.route;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.ClusterId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Assigns labels such as `team: payments` to clusters by name pattern. If rules conflict, the later one wins.
public record ClusterLabels(List<LabelRule> all) {

    public static final ClusterLabels NONE = new ClusterLabels(List.of());

    public ClusterLabels {
        all = List.copyOf(all);
    }

    public record LabelRule(Glob clusters, Map<String, String> labels) {

        public LabelRule {
            labels = Map.copyOf(labels);
        }
    }

    public Map<String, String> of(ClusterId cluster) {
        Map<String, String> labels = new HashMap<>();
        all.stream().filter(each -> each.clusters.matches(cluster.name())).forEach(each -> labels.putAll(each.labels));
        return labels;
    }

    /// Merges the event's labels with the configured ones, which take precedence.
    public Map<String, String> of(ClusterEvent event) {
        Map<String, String> labels = new HashMap<>(event.labels());
        labels.putAll(of(event.cluster()));
        return labels;
    }

    /// Whether the event's cluster has all of the required labels.
    public boolean has(ClusterEvent event, Map<String, String> required) {
        return required.isEmpty() || of(event).entrySet().containsAll(required.entrySet());
    }
}
