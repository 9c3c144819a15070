package io.pgbaton.monitor.diagnose;

import java.time.Duration;

/// The failover service's settings that determine when it fails over automatically.
///
/// @param lease how long a primary may accept writes without renewing its lease
/// @param drift the maximum clock rate difference between hosts; 0.01 is one percent
/// @param minimumInterval a second failover within this interval requires an acknowledgement
/// @param maximumLagBytes a standby that lags by more than this is not promoted automatically
public record FailoverParameters(Duration lease, double drift, Duration minimumInterval, long maximumLagBytes) {

    public static final FailoverParameters DEFAULTS =
            new FailoverParameters(Duration.ofSeconds(3), 0.01, Duration.ofMinutes(10), 16L << 20);

    /// Returns how long heartbeats must be missing before the primary's lease is considered expired (rule F1).
    long detectionMillis() {
        return Math.round((double) lease.toMillis() * (1 + drift));
    }
}
