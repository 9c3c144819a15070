package io.pgbaton.agent.state;

import io.pgbaton.agent.lease.Standing;
import io.pgbaton.agent.lease.StandingStore;
import java.util.function.UnaryOperator;

/// Holds the node's current [Standing]. A change is written to disk before it becomes visible.
public final class DurableStanding {

    private final StandingStore store;
    private volatile Standing standing;

    public DurableStanding(StandingStore store) {
        this.store = store;
        this.standing = store.read();
    }

    public Standing standing() {
        return standing;
    }

    /// Writes the state again after its file was deleted.
    public synchronized void writeAgain() {
        store.write(standing);
    }

    public synchronized Standing change(UnaryOperator<Standing> change) {
        Standing changed = change.apply(standing);
        if (!changed.equals(standing)) {
            store.write(changed);
            standing = changed;
        }
        return changed;
    }
}
