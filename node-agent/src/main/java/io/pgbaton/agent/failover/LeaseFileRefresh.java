package io.pgbaton.agent.failover;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.state.StateFileException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the lease file up to date and logs when a renewal route is lost or restored. A slow disk blocks only this
/// thread.
public final class LeaseFileRefresh implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseFileRefresh.class);
    private static final long IDLE_MILLIS = 1_000;

    private final LeaseState leases;
    private boolean wasActive;
    private boolean kafkaWasValid;
    private boolean peerWasValid;
    private String lastFailure = "";

    public LeaseFileRefresh(LeaseState leases) {
        this.leases = leases;
    }

    @Override
    public void run() {
        long intervalMillis = Math.clamp(leases.rules().heartbeat() / 4, 10, 100);
        while (!Thread.currentThread().isInterrupted()) {
            refresh();
            logChanges(leases.lease(), leases.now());
            leases.awaitLeadership(IDLE_MILLIS);
            Pause.millis(intervalMillis);
        }
    }

    /// If the file cannot be written, the guard considers the lease expired. The next renewal retries the write.
    private void refresh() {
        try {
            leases.applyGuardFence();
            leases.write();
            lastFailure = "";
        } catch (StateFileException e) {
            String message = String.valueOf(e.getMessage());
            if (!message.equals(lastFailure)) {
                lastFailure = message;
                LOG.error("{}", message);
            }
        }
    }

    private void logChanges(LeaseClock lease, long now) {
        boolean kafkaValid = lease.kafkaRouteValid(now);
        boolean peerValid = lease.peerRouteValid(now);
        if (lease.begun() && !wasActive) {
            LOG.info("Acquired the lease of term {}", lease.term());
        } else if (!lease.begun() && wasActive) {
            LOG.info("The lease has ended");
        } else if (lease.begun()) {
            logRouteChange("Kafka", kafkaWasValid, kafkaValid, lease.term().value());
            logRouteChange("peer", peerWasValid, peerValid, lease.term().value());
        }
        wasActive = lease.begun();
        kafkaWasValid = kafkaValid;
        peerWasValid = peerValid;
    }

    private static void logRouteChange(String name, boolean wasValid, boolean isValid, long term) {
        if (wasValid && !isValid) {
            LOG.warn("Lost the {} route for renewing the lease of term {}", name, term);
        } else if (!wasValid && isValid) {
            LOG.info("The {} route for renewing the lease of term {} is available", name, term);
        }
    }
}
