package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.policy.EffectivePolicy;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.policy.PolicySetting;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Combines the failover service's configuration with one cluster's policy.
public final class EffectiveRules {

    private EffectiveRules() {}

    /// Returns the rules for a decision. Their lease is the longest that the primary may hold (rule L11).
    public static FailoverRules of(FailoverRules defaults, ClusterState state) {
        ClusterView view = state.view();
        PolicyOverrides policy = view.policy().overrides();
        if (policy.equals(PolicyOverrides.NONE)) {
            return defaults;
        }
        long configured = defaults.lease().toMillis();
        long longest = policy.longestLeaseMillis(configured);
        // an agent of an earlier release uses the configured lease, whatever the policy
        boolean followsPolicy = view.primary()
                .flatMap(primary -> state.evidence().of(primary).agent())
                .isPresent();
        FailoverRules.Options options = defaults.options();
        return new FailoverRules(
                Duration.ofMillis(followsPolicy ? longest : Math.max(longest, configured)),
                defaults.drift(),
                defaults.timeouts(),
                policy.maximumLag().orElse(defaults.maximumLag()),
                new FailoverRules.Options(
                        policy.duration(PolicySetting.MINIMUM_FAILOVER_INTERVAL).orElse(options.minimumInterval()),
                        options.whenPrimaryGone(),
                        policy.get(PolicySetting.ON_CRASH)
                                .map(response -> response.equals("failover")
                                        ? FailoverRules.OnServerCrash.PROMOTE
                                        : FailoverRules.OnServerCrash.RESTART)
                                .orElse(options.onServerCrash()),
                        new SynchronousRules(
                                options.synchronous().of(view.cluster()).with(policy), Map.of()),
                        options.switchoverLimits()),
                defaults.leaseGrace());
    }

    /// Lists every setting with its current value and its source.
    public static EffectivePolicy describe(FailoverRules defaults, ClusterView view) {
        return new EffectivePolicy(
                view.cluster(),
                Stream.of(PolicySetting.values())
                        .map(setting -> describe(defaults, view, setting))
                        .toList());
    }

    private static EffectivePolicy.Entry describe(FailoverRules defaults, ClusterView view, PolicySetting setting) {
        SynchronousRules.Rule synchronous = defaults.options().synchronous().of(view.cluster());
        String configured = switch (setting) {
            case LEASE -> PolicySetting.format(defaults.lease());
            case HANG_TIMEOUT, WRITE_TIMEOUT -> null;
            case MAXIMUM_LAG -> PolicySetting.formatBytes(defaults.maximumLag());
            case ON_CRASH ->
                defaults.options().onServerCrash() == FailoverRules.OnServerCrash.PROMOTE
                        ? "failover"
                        : "lossless-failover";
            case MINIMUM_FAILOVER_INTERVAL ->
                PolicySetting.format(defaults.options().minimumInterval());
            case SYNCHRONOUS_MODE -> synchronous.mode().name().toLowerCase(Locale.ROOT);
            case SYNCHRONOUS_STANDBYS -> Integer.toString(synchronous.standbys());
            case SYNCHRONOUS_MINIMUM ->
                Integer.toString(synchronous.with(view.policy().overrides()).minimum());
            case SYNCHRONOUS_ZONE_AWARE, COPY_MEMBER_SLOTS -> "off";
            case SYNCHRONOUS_SELECTION -> "quorum";
            case DRAIN_TIME -> PolicySetting.format(PolicyOverrides.NONE.drainTime());
            case PERMANENT_SLOTS, MAINTENANCE_WINDOW -> "";
        };
        return view.policy()
                .overrides()
                .get(setting)
                .map(value -> new EffectivePolicy.Entry(setting.word(), value, "policy"))
                .orElse(new EffectivePolicy.Entry(
                        setting.word(), configured, configured == null ? "agent.conf" : "default"));
    }
}
