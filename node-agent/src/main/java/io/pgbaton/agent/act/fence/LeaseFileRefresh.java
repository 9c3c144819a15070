package io.pgbaton.agent.act.fence;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.disk.StateProblem;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.state.LeaseState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the lease file up to date and logs when a renewal route is lost or restored. A slow disk blocks only this
/// thread.
public final class LeaseFileRefresh implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseFileRefresh.class);

    private final LeaseState leases;
    private boolean begun;
    private boolean bus;
    private boolean peer;
    private String failure = "";

    public LeaseFileRefresh(LeaseState leases) {
        this.leases = leases;
    }

    @Override
    public void run() {
        long step = Math.clamp(leases.rules().heartbeat() / 4, 10, 100);
        while (!Thread.currentThread().isInterrupted()) {
            keep();
            tell(leases.lease(), leases.now());
            Pause.millis(step);
        }
    }

    /// If the file cannot be written, the guard considers the lease expired. The next renewal retries the write.
    private void keep() {
        try {
            leases.heedGuard();
            leases.write();
            failure = "";
        } catch (StateProblem e) {
            String why = String.valueOf(e.getMessage());
            if (!why.equals(failure)) {
                failure = why;
                LOG.error("{}", why);
            }
        }
    }

    private void tell(LeaseClock lease, long now) {
        boolean busHolds = lease.busHolds(now);
        boolean peerHolds = lease.peerHolds(now);
        if (lease.begun() && !begun) {
            LOG.info("Acquired the lease of term {}", lease.term());
        } else if (!lease.begun() && begun) {
            LOG.info("The lease has ended");
        } else if (lease.begun()) {
            tellRoute("Kafka", bus, busHolds, lease.term().value());
            tellRoute("peer", peer, peerHolds, lease.term().value());
        }
        begun = lease.begun();
        bus = busHolds;
        peer = peerHolds;
    }

    private static void tellRoute(String name, boolean held, boolean holds, long term) {
        if (held && !holds) {
            LOG.warn("Lost the {} route for renewing the lease of term {}", name, term);
        } else if (!held && holds) {
            LOG.info("The {} route for renewing the lease of term {} is available", name, term);
        }
    }
}
