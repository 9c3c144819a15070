package io.pgbaton.agent.lease;

import io.pgbaton.contracts.decision.Decision;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A follower's response to a freeze (rules F3, F4).
public sealed interface FreezeReply {

    /// The primary was in contact recently, so nothing is promised. The freeze is repeated while the election is
    /// open.
    record Alive(long lastContactMillisAgo) implements FreezeReply {}

    /// Record the promise on disk, then stop the WAL receiver.
    record Promise() implements FreezeReply {}

    /// The term is below the promised term (rule S2), or this node holds a lease itself (rule F10).
    record Ignore() implements FreezeReply {}

    /// Decides the response. `receivedMillisAgo` is the time since the WAL receiver last received data, as reported
    /// by PostgreSQL. It is null if there is no receiver or its upstream is not the view's primary.
    static FreezeReply to(
            Decision.Freeze freeze,
            NodeState standing,
            LeaseContext leases,
            @Nullable Long receivedMillisAgo,
            long now) {
        if (!standing.mayPromise(freeze.term()) || leases.ownLease().begun()) {
            return new Ignore();
        }
        if (freeze.released() || standing.promised().equals(freeze.term())) {
            return new Promise();
        }
        Optional<Long> granted = leases.grants().lastGrantMillisAgo(now);
        if (granted.isPresent()) {
            return new Alive(granted.get());
        }
        if (receivedMillisAgo != null && receivedMillisAgo < leases.rules().receiverSilence()) {
            return new Alive(receivedMillisAgo);
        }
        return new Promise();
    }

    /// The grants that this node has given, its own lease, and the rules of the cluster's policy.
    record LeaseContext(Grants grants, LeaseClock ownLease, LeaseRules rules) {

        public LeaseContext(Grants grants, LeaseClock ownLease) {
            this(grants, ownLease, ownLease.rules());
        }
    }
}
