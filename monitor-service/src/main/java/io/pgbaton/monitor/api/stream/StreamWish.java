package io.pgbaton.monitor.api.stream;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.monitor.live.ClusterSummary;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Selects the clusters and events that one client has requested and is authorized to view.
///
/// @param only the requested cluster; empty for all visible clusters
/// @param least the minimum event severity
record StreamWish(Optional<ClusterId> only, Predicate<ClusterId> visible, Map<String, String> labels, Severity least) {

    boolean wants(ClusterEvent event) {
        return has(event.cluster())
                && event.labels().entrySet().containsAll(labels.entrySet())
                && event.outcome().severity().compareTo(least) >= 0;
    }

    boolean wants(ClusterSummary summary) {
        return has(summary.cluster()) && summary.labels().entrySet().containsAll(labels.entrySet());
    }

    private boolean has(ClusterId cluster) {
        return only.map(cluster::equals).orElse(true) && visible.test(cluster);
    }
}
