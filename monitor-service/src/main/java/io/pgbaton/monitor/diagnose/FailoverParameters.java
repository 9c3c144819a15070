package io.pgbaton.monitor.diagnose;

import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.policy.PolicyDefaults;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.policy.PolicySetting;
import java.time.Duration;

/// The failover service's settings that determine when it fails over automatically.
///
/// @param lease how long a primary may accept writes without renewing its lease
/// @param drift the maximum clock rate difference between hosts; 0.01 is one percent
/// @param minimumInterval a second failover within this interval is subject to the flapping limit
/// @param maximumLagBytes a standby that lags by more than this is not promoted automatically
public record FailoverParameters(Duration lease, double drift, Duration minimumInterval, long maximumLagBytes) {

    public static final FailoverParameters DEFAULTS =
            new FailoverParameters(Duration.ofSeconds(3), 0.01, Duration.ofMinutes(10), 16L << 20);

    /// Returns how long heartbeats must be missing before the primary's lease is considered expired (rule F1).
    long detectionMillis() {
        return Math.round((double) lease.toMillis() * (1 + drift));
    }

    /// Returns the settings in `policy`. This instance applies only to a view that an earlier release wrote.
    FailoverParameters overriddenBy(ClusterPolicy policy) {
        PolicyDefaults defaults = policy.defaults();
        if (defaults == null) {
            return this;
        }
        PolicyOverrides overrides = policy.overrides();
        Duration interval = overrides
                .duration(PolicySetting.MINIMUM_FAILOVER_INTERVAL)
                .orElse(Duration.ofMillis(defaults.minimumIntervalMillis()));
        return new FailoverParameters(
                Duration.ofMillis(overrides.longestLeaseMillis(defaults.leaseMillis())),
                defaults.drift(),
                defaults.whenPrimaryGone() ? Duration.ZERO : interval,
                overrides.maximumLag().orElse(defaults.maximumLagBytes()));
    }
}
