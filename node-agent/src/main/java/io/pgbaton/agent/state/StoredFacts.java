package io.pgbaton.agent.state;

import io.pgbaton.agent.lease.LeaseStore;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.PrimaryPosition;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The facts about the cluster that this node keeps on disk because Kafka and the failover service can lose them: the
/// view (rule O6) and the primary's last position (rule F5b). Readers never wait for a write.
public final class StoredFacts {

    private final LeaseStore store;
    private final AtomicReference<@Nullable PrimaryPosition> position;
    private final AtomicReference<@Nullable PrimaryPosition> fresh = new AtomicReference<>();
    private volatile Optional<ClusterView> view;
    private @Nullable PrimaryPosition storedPosition;

    StoredFacts(LeaseStore store) {
        this.store = store;
        this.view = store.storedView();
        this.storedPosition = store.storedPosition().orElse(null);
        this.position = new AtomicReference<>(storedPosition);
    }

    public Optional<ClusterView> view() {
        return view;
    }

    /// Stores the current view of `log`. It is read under the lock, so that an older view never replaces a newer
    /// one.
    public synchronized void storeView(DecisionLogState log) {
        ClusterView current = log.log().view();
        if (current.version() > 0 && !view.equals(Optional.of(current))) {
            store.storeView(current);
            view = Optional.of(current);
        }
    }

    /// Returns the furthest position published by a primary: this node, or the one that requests grants from it.
    public @Nullable PrimaryPosition position() {
        return position.get();
    }

    public void notePosition(PrimaryPosition published) {
        position.updateAndGet(published::orLater);
        fresh.set(published);
    }

    /// Returns the position that was published since the previous call, if any.
    public @Nullable PrimaryPosition takeFreshPosition() {
        return fresh.getAndSet(null);
    }

    /// Stores the position, unless the local WAL already shows that the primary reached it.
    public synchronized void storePosition(Heartbeat.@Nullable Wal localWal) {
        PrimaryPosition known = position.get();
        if (known != null && known.needsStoring(storedPosition, localWal)) {
            store.storePosition(known);
            storedPosition = known;
        }
    }
}
