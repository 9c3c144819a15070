package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.id.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An immutable map from node ID to node state. It is copied on every update, so it uses two short lists and shares
/// the ID list between copies.
///
/// @param ids the sorted node IDs
/// @param all the node states, in the same order
public record MonitoredNodes(List<NodeId> ids, List<MonitoredNode> all) {

    static final MonitoredNodes NONE = new MonitoredNodes(List.of(), List.of());

    public MonitoredNodes {
        ids = List.copyOf(ids);
        all = List.copyOf(all);
    }

    /// Returns null if the node has not reported.
    @Nullable
    MonitoredNode find(NodeId node) {
        int index = ids.indexOf(node);
        return index < 0 ? null : all.get(index);
    }

    MonitoredNode get(NodeId node) {
        MonitoredNode known = find(node);
        return known == null ? MonitoredNode.unknown(node) : known;
    }

    /// Adds or replaces a node's state.
    MonitoredNodes with(MonitoredNode state) {
        int index = Collections.binarySearch(ids, state.node());
        List<MonitoredNode> next = new ArrayList<>(all);
        if (index >= 0) {
            next.set(index, state);
            return new MonitoredNodes(ids, next);
        }
        List<NodeId> more = new ArrayList<>(ids);
        more.add(-index - 1, state.node());
        next.add(-index - 1, state);
        return new MonitoredNodes(more, next);
    }
}
