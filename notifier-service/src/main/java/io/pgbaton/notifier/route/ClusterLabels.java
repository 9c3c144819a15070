package io.pgbaton.notifier.route;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.notifier.matching.Glob;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What clusters are called besides their names, such as `team: payments`. Of two that say something else about
/// one cluster the later counts.
public record ClusterLabels(List<Labelled> all) {

    public static final ClusterLabels NONE = new ClusterLabels(List.of());

    public ClusterLabels {
        all = List.copyOf(all);
    }

    public record Labelled(Glob clusters, Map<String, String> labels) {

        public Labelled {
            labels = Map.copyOf(labels);
        }
    }

    public Map<String, String> of(ClusterId cluster) {
        Map<String, String> labels = new HashMap<>();
        all.stream().filter(each -> each.clusters.matches(cluster.name())).forEach(each -> labels.putAll(each.labels));
        return labels;
    }

    /// Those of an event's cluster, by what is said here or by the event itself. What is said here counts before.
    public Map<String, String> of(ClusterEvent event) {
        Map<String, String> labels = new HashMap<>(event.labels());
        labels.putAll(of(event.cluster()));
        return labels;
    }

    /// Whether the cluster of an event has all of these.
    public boolean has(ClusterEvent event, Map<String, String> wanted) {
        return wanted.isEmpty() || of(event).entrySet().containsAll(wanted.entrySet());
    }
}
