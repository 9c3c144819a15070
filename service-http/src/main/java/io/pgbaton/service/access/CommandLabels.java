package io.pgbaton.service.access;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.ClusterId;
import java.util.Map;

/// The labels that rights go by: those that were set by command, which takes an administrator of all clusters. What
/// an agent.conf says is not among them, or root on one node would choose who may order its cluster about.
public interface CommandLabels {

    /// Of a service that knows no clusters.
    CommandLabels NONE = _ -> Map.of();

    /// As they are now, from memory; empty for a cluster that is not known.
    Map<String, String> labelsOf(ClusterId cluster);

    static Map<String, String> in(ClusterView view) {
        return view.policy().standingOrders().labels();
    }
}
