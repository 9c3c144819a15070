package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.policy.PolicyDefaults;
import java.time.Duration;

/// The timeouts and limits that apply to every decision.
///
/// @param drift the maximum relative drift between two monotonic clocks
/// @param maximumLag the lag in bytes above which a standby is not promoted automatically
/// @param options the operator's preferences that do not affect safety
/// @param leaseGrace how long a majority can extend a lease (rule L8)
public record FailoverRules(
        Duration lease, double drift, Timeouts timeouts, long maximumLag, Options options, Duration leaseGrace) {
    /// Enough for a transaction to be committed and read.
    private static final long ELECTION_LEAD_MILLIS = 200;

    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(30);
    private static final Duration MAX_GRACE = Duration.ofHours(1);

    /// Within `minimumInterval` of an unacknowledged failover, a failed primary is restarted in place. A standby takes
    /// over from one that does not return only if `whenPrimaryGone` is true.
    public record Options(
            Duration minimumInterval,
            boolean whenPrimaryGone,
            OnServerCrash onServerCrash,
            SynchronousRules synchronous,
            SwitchoverLimits switchoverLimits) {

        public static final Options DEFAULT = new Options(Duration.ofMinutes(10), true);

        public Options {
            if (minimumInterval.isNegative()) {
                throw new IllegalArgumentException("pgbaton.failover.minimum-failover-interval must not be negative");
            }
        }

        public Options(Duration minimumInterval, boolean whenPrimaryGone) {
            this(
                    minimumInterval,
                    whenPrimaryGone,
                    OnServerCrash.PROMOTE,
                    SynchronousRules.OFF,
                    SwitchoverLimits.DEFAULT);
        }

        public Options with(OnServerCrash other) {
            return new Options(minimumInterval, whenPrimaryGone, other, synchronous, switchoverLimits);
        }

        public Options with(SynchronousRules other) {
            return new Options(minimumInterval, whenPrimaryGone, onServerCrash, other, switchoverLimits);
        }
    }

    /// The limits of a switchover that is not forced: the WAL segments waiting to be archived (the new primary
    /// may no longer have them), the age of the oldest transaction, and the free bytes for WAL on the new primary.
    public record SwitchoverLimits(long archiveReady, Duration oldestTransaction, long spareWalBytes) {

        public static final SwitchoverLimits DEFAULT = new SwitchoverLimits(128, Duration.ofSeconds(60), 256L << 20);
    }

    /// What to do when the WAL tail of a crashed primary cannot be fetched from its host (rule F5a).
    public enum OnServerCrash {
        /// Favors availability: promote the standby without the WAL tail, and report the loss.
        PROMOTE,
        /// Favors durability: restart the old primary and choose it again.
        RESTART
    }

    public FailoverRules(Duration lease, double drift, Timeouts timeouts, long maximumLag) {
        this(lease, drift, timeouts, maximumLag, Options.DEFAULT);
    }

    public FailoverRules(Duration lease, double drift, Timeouts timeouts, long maximumLag, Options options) {
        this(lease, drift, timeouts, maximumLag, options, DEFAULT_GRACE);
    }

    public FailoverRules withLeaseGrace(Duration other) {
        return new FailoverRules(lease, drift, timeouts, maximumLag, options, other);
    }

    public record Timeouts(Duration election, Duration promotion, Duration switchover, Duration tailRescue) {}

    public FailoverRules {
        if (lease.compareTo(Duration.ofMillis(100)) < 0) {
            throw new IllegalArgumentException(
                    "pgbaton.failover.lease is " + lease.toMillis() + " ms: use 100 ms or more");
        }
        if (drift < 0 || drift > 0.5) {
            throw new IllegalArgumentException("pgbaton.failover.drift is " + drift + ": use 0 to 0.5");
        }
        if (maximumLag < 0) {
            throw new IllegalArgumentException("pgbaton.failover.maximum-lag must not be negative");
        }
        if (leaseGrace.isNegative() || leaseGrace.compareTo(MAX_GRACE) > 0) {
            throw new IllegalArgumentException(
                    "pgbaton.failover.lease-grace is " + leaseGrace.toMillis() + " ms: use 0 to 1 hour");
        }
    }

    /// Returns the settings that are stored in every view.
    public PolicyDefaults published() {
        return new PolicyDefaults(
                lease.toMillis(), drift, maximumLag, options.minimumInterval().toMillis(), options.whenPrimaryGone());
    }

    /// How long a primary must be silent before its lease can have expired (rule F1).
    public Duration silenceTimeout() {
        return Duration.ofNanos((long) (lease.toNanos() * (1 + drift)));
    }

    /// The silence after which an election opens: shortly before [#silenceTimeout], so that the standbys have read
    /// the freeze when their grants expire (rule F1).
    public Duration suspicionTimeout() {
        return silenceTimeout().minusMillis(Math.min(ELECTION_LEAD_MILLIS, lease.toMillis() / 15));
    }

    /// How long a standby can be silent before it is reported. An agent restart takes less time.
    public Duration standbySilenceTimeout() {
        return lease.multipliedBy(2);
    }
}
