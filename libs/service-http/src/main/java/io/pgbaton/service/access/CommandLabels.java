package io.pgbaton.service.access;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import java.util.Map;

/// The cluster labels that grants match. Only labels set by a command count, which requires the admin role for all
/// clusters. Labels in agent.conf are excluded; otherwise root on one node could choose who controls its cluster.
public interface CommandLabels {

    /// For a service that does not track clusters.
    CommandLabels NONE = _ -> Map.of();

    /// Returns the current labels from memory, or an empty map for an unknown cluster.
    Map<String, String> labelsOf(ClusterId cluster);

    static Map<String, String> in(ClusterView view) {
        return view.policy().standingOrders().labels();
    }
}
