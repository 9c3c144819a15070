package io.pgbaton.agent.failover;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The names to list in `synchronous_standby_names` for a set of standbys. A renamed node keeps its old name until
/// it connects under the new one. If one acknowledgment is enough, both names are listed meanwhile, so that the
/// rename blocks no commit.
record SynchronousStandbyNames(int required, Map<NodeId, String> names) {

    SynchronousStandbyNames {
        names = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(names));
    }

    static SynchronousStandbyNames of(ClusterPolicy.Synchronous synchronous, ClusterView view) {
        Map<NodeId, String> names = new LinkedHashMap<>();
        synchronous.standbys().forEach(node -> names.put(node, safeName(node, view.nameOf(node))));
        return new SynchronousStandbyNames(synchronous.required(), names);
    }

    /// Replaces an unsafe name with a reserved one. `*`, for example, would let any replication client acknowledge
    /// commits.
    private static String safeName(NodeId node, String name) {
        return NodeName.isUsable(name) ? name : "pgbaton-node-" + node;
    }

    List<String> all() {
        return List.copyOf(names.values());
    }

    /// Returns the names to set while `previous` is active. `attached` tests whether a name is streaming. An old
    /// name that now belongs to another node is not kept.
    List<String> transitionFrom(SynchronousStandbyNames previous, Predicate<String> attached) {
        List<String> set = new ArrayList<>();
        names.forEach((node, name) -> {
            String old = previous.names.get(node);
            boolean renamed = old != null && !NodeName.same(old, name) && !isTaken(old);
            if (renamed && required == 1 && (attached.test(old) || !attached.test(name))) {
                set.add(old);
                set.add(name);
            } else if (renamed && attached.test(old) && !attached.test(name)) {
                set.add(old);
            } else {
                set.add(name);
            }
        });
        return List.copyOf(set);
    }

    private boolean isTaken(String name) {
        return names.values().stream().anyMatch(other -> NodeName.same(other, name));
    }
}
