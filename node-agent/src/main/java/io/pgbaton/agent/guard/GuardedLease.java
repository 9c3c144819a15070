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
public final class GuardedLease implements LeaseStore {

    private final LeaseStore files;
    private final Guard guard;
    private boolean known;

    public GuardedLease(LeaseStore files, Guard guard) {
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
        if (!known) {
            known = guard.wake();
        }
    }

    @Override
    public synchronized void remove() {
        known = false;
        files.remove();
    }

    @Override
    public void keepView(ClusterView view) {
        files.keepView(view);
    }

    @Override
    public Optional<ClusterView> keptView() {
        return files.keptView();
    }

    @Override
    public void keepPosition(PrimaryPosition position) {
        files.keepPosition(position);
    }

    @Override
    public Optional<PrimaryPosition> keptPosition() {
        return files.keptPosition();
    }

    @Override
    public Term fencedByGuard() {
        return files.fencedByGuard();
    }
}
