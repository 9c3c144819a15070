package io.pgbaton.failover.evidence;

/// When every lease counts as renewed, in the absence of a later heartbeat or claim.
///
/// `possible` is the last time at which the primary could have sent a renewal that this service has not read (rule
/// O1). Safety depends on it. `assumed` also moves to the end of each Kafka stall, which gives healthy agents time
/// to reconnect (rule F1a).
public record Renewal(MonotonicTime possible, MonotonicTime assumed) {

    static Renewal at(MonotonicTime time) {
        return new Renewal(time, time);
    }

    Renewal afterStall(MonotonicTime end) {
        return new Renewal(possible, end);
    }
}
