package io.pgbaton.agent.failover;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.decide.Move;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.move.MoveResult;
import io.pgbaton.agent.state.LeaseState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fences this node when its lease expires (rule L3). It has a dedicated thread, because the control loop may be
/// busy with a long move.
public final class LeaseExpiryWatch implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseExpiryWatch.class);
    private static final long POLL_MILLIS = 50;
    private static final long IDLE_MILLIS = 1_000;

    private final LeaseState leases;
    private final Fencing fencing;
    private final Runnable onFenced;

    public LeaseExpiryWatch(LeaseState leases, Fencing fencing, Runnable onFenced) {
        this.leases = leases;
        this.fencing = fencing;
        this.onFenced = onFenced;
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            long now = leases.now();
            LeaseClock lease = leases.lease();
            if (lease.fenceDue(now)) {
                fence(lease, now);
            }
            leases.awaitLeadership(IDLE_MILLIS);
            long left = lease.begun() ? lease.fenceAt() - now : POLL_MILLIS;
            Pause.millis(Math.clamp(left, 1, POLL_MILLIS));
        }
    }

    private static String describeRoute(long until, long now) {
        if (until == LeaseClock.NEVER) {
            return "was never available";
        }
        return until > now ? "expires in " + (until - now) + " ms" : "expired " + (now - until) + " ms ago";
    }

    private void fence(LeaseClock lease, long now) {
        LOG.warn(
                "Fencing this node: the lease of term {} expires in {} ms (the Kafka route {}, the peer route {})",
                lease.term(),
                lease.until() - now,
                describeRoute(lease.kafkaUntil(), now),
                describeRoute(lease.peerUntil(), now));
        try {
            if (fencing.fence(Move.Fence.leaseExpired(lease, now)) instanceof MoveResult.Failed(String reason)) {
                LOG.error("Failed to fence this node: {}", reason);
            }
        } catch (RuntimeException e) {
            LOG.error("Failed to fence term {}, will retry: {}", lease.term(), e.toString());
        }
        onFenced.run();
    }
}
