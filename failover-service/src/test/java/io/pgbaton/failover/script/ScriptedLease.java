package io.pgbaton.failover.script;

import io.pgbaton.failover.evidence.MonotonicTime;
import org.jspecify.annotations.Nullable;

/// The lease of a scripted primary. It has two routes with independent deadlines (rules L1, L1c, L2).
final class ScriptedLease {

    private @Nullable MonotonicTime bus;
    private @Nullable MonotonicTime peer;

    /// A valid claim starts or restarts the Kafka route.
    void claimed(MonotonicTime sent) {
        bus = sent.plus(World.RULES.lease());
    }

    /// An acknowledgment after expiry does not renew the lease.
    void acknowledged(MonotonicTime now) {
        if (hasBus(now)) {
            bus = now.plus(World.RULES.lease());
        }
    }

    /// Peers can extend a lease but never start one.
    void granted(MonotonicTime now) {
        if (isHeld(now)) {
            peer = now.plus(World.RULES.lease());
        }
    }

    boolean hasBus(MonotonicTime now) {
        return bus != null && now.compareTo(bus) <= 0;
    }

    boolean isHeld(MonotonicTime now) {
        return hasBus(now) || (peer != null && now.compareTo(peer) <= 0);
    }

    /// Whether a lease was started and not ended. A server that was promoted manually has none.
    boolean began() {
        return bus != null || peer != null;
    }

    void end() {
        bus = null;
        peer = null;
    }
}
