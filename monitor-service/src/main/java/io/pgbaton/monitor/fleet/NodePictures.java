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
public record NodePictures(List<NodeId> ids, List<NodePicture> all) {

    static final NodePictures NONE = new NodePictures(List.of(), List.of());

    public NodePictures {
        ids = List.copyOf(ids);
        all = List.copyOf(all);
    }

    /// Returns null if the node has not reported.
    @Nullable
    NodePicture find(NodeId node) {
        int place = ids.indexOf(node);
        return place < 0 ? null : all.get(place);
    }

    NodePicture get(NodeId node) {
        NodePicture known = find(node);
        return known == null ? NodePicture.unknown(node) : known;
    }

    /// Adds or replaces a node's state.
    NodePictures with(NodePicture said) {
        int place = Collections.binarySearch(ids, said.node());
        List<NodePicture> next = new ArrayList<>(all);
        if (place >= 0) {
            next.set(place, said);
            return new NodePictures(ids, next);
        }
        List<NodeId> more = new ArrayList<>(ids);
        more.add(-place - 1, said.node());
        next.add(-place - 1, said);
        return new NodePictures(more, next);
    }
}
