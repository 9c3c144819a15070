package io.pgbaton.agent.lease;

import io.pgbaton.contracts.decision.ClusterView;
import java.time.Duration;

/// The timing parameters of a lease, in milliseconds. They are the same for the whole cluster.
///
/// `length` is L, `heartbeat` is h, and `drift` is the maximum relative drift of two monotonic clocks (ρ). The
/// agent starts fencing `actBefore` (a) before the deadline, and the guard kills the server `killBefore` (g) before
/// it, where `g < a < L` (rule L3).
public record LeaseRules(long length, long heartbeat, double drift, long actBefore, long killBefore) {

    /// With a shorter lease, the guard's margin is too small for one poll and a kill.
    public static final Duration MIN_LENGTH = Duration.ofSeconds(1);

    public static final double DRIFT = 0.01;
    private static final long MIN_KILL_BEFORE = 100;

    public LeaseRules {
        if (heartbeat <= 0 || drift < 0 || killBefore <= 0 || killBefore >= actBefore || actBefore >= length) {
            throw new IllegalArgumentException("invalid lease timing: length " + length + " ms, heartbeat " + heartbeat
                    + " ms, drift " + drift + " and margins of " + actBefore + " and " + killBefore + " ms");
        }
    }

    /// Uses margins of a fifth of the lease for the agent and a tenth for the guard.
    public static LeaseRules of(Duration lease, Duration heartbeat) {
        return of(lease, heartbeat, DRIFT);
    }

    public static LeaseRules of(Duration lease, Duration heartbeat, double drift) {
        long length = lease.toMillis();
        long kill = Math.max(MIN_KILL_BEFORE, length / 10);
        return new LeaseRules(length, heartbeat.toMillis(), drift, Math.max(2 * kill, length / 5), kill);
    }

    /// Returns these rules for a lease of another length (rule L11). The margins never grow, because they could
    /// exceed the time that remains of a running lease.
    public LeaseRules withLength(long millis) {
        if (millis == length) {
            return this;
        }
        LeaseRules scaled = of(Duration.ofMillis(millis), Duration.ofMillis(heartbeat), drift);
        return new LeaseRules(
                millis,
                heartbeat,
                drift,
                Math.min(actBefore, scaled.actBefore),
                Math.min(killBefore, scaled.killBefore));
    }

    /// Returns the rules for the lease that the policy of `view` specifies.
    public LeaseRules under(ClusterView view) {
        return withLength(view.policy().overrides().leaseMillis(length));
    }

    /// Returns how long a grant of an earlier agent process can bind this node under `view` (rules L7, L11).
    public long longestGrant(ClusterView view) {
        return withLength(Math.max(length, view.policy().overrides().longestLeaseMillis(length)))
                .grantDuration();
    }

    /// Returns how long a grant binds the follower (rule L2): `L(1 + ρ)`, rounded up.
    public long grantDuration() {
        return (long) Math.ceil(length * (1 + drift));
    }

    /// Returns how long a WAL receiver must have received nothing before its standby promises (rule F3). By then
    /// the guard has killed a primary that did not renew its lease, and a running primary would have responded to
    /// the receiver's ping, which is sent after half a lease.
    public long receiverSilence() {
        return length - killBefore;
    }

    /// Whether a lease that lasts until `until` has missed a renewal.
    public boolean isOverdue(long until, long now) {
        return now - (until - length) > Math.min(2 * heartbeat, length / 2);
    }

    /// Returns the time allowed for a fast shutdown when the lease expires (rule L3).
    public long fastShutdownTimeout() {
        return length / 10;
    }

    /// Returns the time after which an unread claim is sent again with a new nonce. Two or three attempts fit into
    /// one lease, however far the decision log lags (rule L1c).
    public long claimRetryInterval() {
        return Math.max(Math.min(2 * heartbeat, length / 2), length / 4);
    }

    /// Returns how long a promotion waits for its claim to be read back before it fails and is retried.
    public long claimTimeout() {
        return length - actBefore;
    }
}
