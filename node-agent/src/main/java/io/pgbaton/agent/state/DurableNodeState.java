package io.pgbaton.agent.state;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.agent.lease.NodeStateStore;
import java.util.function.UnaryOperator;

/// Holds the node's current [NodeState]. A change is written to disk before it becomes visible.
public final class DurableNodeState {

    private final NodeStateStore store;
    private volatile NodeState current;

    public DurableNodeState(NodeStateStore store) {
        this.store = store;
        this.current = store.read();
    }

    public NodeState current() {
        return current;
    }

    /// Writes the state again after its file was deleted.
    public synchronized void rewrite() {
        store.write(current);
    }

    public synchronized NodeState change(UnaryOperator<NodeState> change) {
        NodeState changed = change.apply(current);
        if (!changed.equals(current)) {
            store.write(changed);
            current = changed;
        }
        return changed;
    }
}
