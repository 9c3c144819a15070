package io.pgbaton.contracts.policy;

/// The failover service's settings, as far as other components need them to predict a failover. Services that write
/// them to the view also adopt provisional terms (rule T3).
public record PolicyDefaults(
        long leaseMillis, double drift, long maximumLagBytes, long minimumIntervalMillis, boolean whenPrimaryGone) {}
