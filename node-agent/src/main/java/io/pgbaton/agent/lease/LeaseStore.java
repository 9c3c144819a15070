package io.pgbaton.agent.lease;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.PrimaryPosition;
import java.util.Optional;

/// The files shared by the agent and the guard.
public interface LeaseStore {

    /// Returns the raw content of the lease file, if it exists.
    Optional<String> read();

    /// Replaces the lease file atomically. The write need not be durable, because a lease does not survive a
    /// reboot.
    void write(LeaseRecord lease);

    void remove();

    /// Passes a renewal to the guard without using the disk (rule L12).
    void share(LeaseRecord lease);

    /// Returns `lease` with the latest renewals of all processes on this host.
    LeaseRecord withRenewals(LeaseRecord lease);

    /// Stores a view durably. A restarted primary takes its voters from it while the decision log is unavailable
    /// (rules V1, V2), and a lost decision log is restored from it (rule O6).
    void storeView(ClusterView view);

    Optional<ClusterView> storedView();

    /// Stores the primary's last known position durably (rule F5b).
    void storePosition(PrimaryPosition position);

    Optional<PrimaryPosition> storedPosition();

    /// Returns the highest term that the guard has fenced, or [Term#NONE].
    Term fencedByGuard();
}
