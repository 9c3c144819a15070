package io.pgbaton.fleet.client;

/// A write that `node` accepted on `timeline`. It committed between `sentNanos` and `acknowledgedNanos` on the
/// monotonic clock, which all clients in this JVM share.
public record ProbeWrite(String node, int timeline, long sentNanos, long acknowledgedNanos) {}
