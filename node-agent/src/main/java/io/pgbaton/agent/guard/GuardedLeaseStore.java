package io.pgbaton.agent.guard;

import io.pgbaton.agent.lease.LeaseRecord;
import io.pgbaton.agent.lease.LeaseStore;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.PrimaryPosition;
import java.util.Optional;

/// A lease store that signals the guard when a lease begins, so that the guard knows the deadline before the server
/// becomes writable (rule L6). Renewals need no signal, because they only extend the deadline. A failed signal is
/// retried at the next renewal.
public final class GuardedLeaseStore implements LeaseStore {

    private final LeaseStore files;
    private final Guard guard;
    private boolean guardNotified;

    public GuardedLeaseStore(LeaseStore files, Guard guard) {
        this.files = files;
        this.guard = guard;
    }

    @Override
    public Optional<String> read() {
        return files.read();
    }

    @Override
    public synchronized void write(LeaseRecord lease) {
        files.write(lease);
        if (!guardNotified) {
            guardNotified = guard.wake();
        }
    }

    @Override
    public synchronized void remove() {
        guardNotified = false;
        files.remove();
    }

    @Override
    public void storeView(ClusterView view) {
        files.storeView(view);
    }

    @Override
    public Optional<ClusterView> storedView() {
        return files.storedView();
    }

    @Override
    public void storePosition(PrimaryPosition position) {
        files.storePosition(position);
    }

    @Override
    public Optional<PrimaryPosition> storedPosition() {
        return files.storedPosition();
    }

    @Override
    public Term fencedByGuard() {
        return files.fencedByGuard();
    }

    @Override
    public void share(LeaseRecord lease) {
        files.share(lease);
    }

    @Override
    public LeaseRecord withRenewals(LeaseRecord lease) {
        return files.withRenewals(lease);
    }
}
