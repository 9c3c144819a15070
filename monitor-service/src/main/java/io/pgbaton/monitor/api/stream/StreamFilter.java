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
/// @param onlyCluster the requested cluster; empty for all visible clusters
/// @param minSeverity the minimum event severity
record StreamFilter(
        Optional<ClusterId> onlyCluster,
        Predicate<ClusterId> visible,
        Map<String, String> labels,
        Severity minSeverity) {

    boolean matches(ClusterEvent event) {
        return includes(event.cluster())
                && event.labels().entrySet().containsAll(labels.entrySet())
                && event.outcome().severity().compareTo(minSeverity) >= 0;
    }

    boolean matches(ClusterSummary summary) {
        return includes(summary.cluster()) && summary.labels().entrySet().containsAll(labels.entrySet());
    }

    private boolean includes(ClusterId cluster) {
        return onlyCluster.map(cluster::equals).orElse(true) && visible.test(cluster);
    }
}
