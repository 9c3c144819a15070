package io.pgbaton.failover.script;

import io.pgbaton.failover.evidence.MonotonicTime;
import org.jspecify.annotations.Nullable;

/// The lease of a scripted primary. It has two routes with independent deadlines (rules L1, L1c, L2).
final class ScriptedLease {

    private @Nullable MonotonicTime kafka;
    private @Nullable MonotonicTime peer;

    /// A valid claim starts or restarts the Kafka route.
    void claimed(MonotonicTime sent) {
        kafka = sent.plus(World.RULES.lease());
    }

    /// An acknowledgment after expiry does not renew the lease.
    void acknowledged(MonotonicTime now) {
        if (hasKafkaRoute(now)) {
            kafka = now.plus(World.RULES.lease());
        }
    }

    /// Peers can extend a lease but never start one.
    void granted(MonotonicTime now) {
        if (isHeld(now)) {
            peer = now.plus(World.RULES.lease());
        }
    }

    boolean hasKafkaRoute(MonotonicTime now) {
        return kafka != null && now.compareTo(kafka) <= 0;
    }

    boolean isHeld(MonotonicTime now) {
        return hasKafkaRoute(now) || (peer != null && now.compareTo(peer) <= 0);
    }

    /// Whether a lease was started and not ended. A server that was promoted manually has none.
    boolean isStarted() {
        return kafka != null || peer != null;
    }

    void end() {
        kafka = null;
        peer = null;
    }
}
