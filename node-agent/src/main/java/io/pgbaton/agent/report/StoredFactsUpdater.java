package io.pgbaton.agent.report;

import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.report.ViewOffer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps this node's [StoredFacts] up to date, and offers the stored view while the decision log has none (rule O6).
public final class StoredFactsUpdater {

    private static final Logger LOG = LoggerFactory.getLogger(StoredFactsUpdater.class);
    private static final long OFFER_EVERY_MILLIS = 5_000;
    private static final long PROVISIONAL_OFFER_MILLIS = 1_000;

    private final LeaseState leases;
    private final DecisionLogState decisions;
    private final HeartbeatPublisher heartbeats;
    private final Reports reports;
    private boolean offering;
    private long offeredAt;

    public StoredFactsUpdater(
            LeaseState leases, DecisionLogState decisions, HeartbeatPublisher heartbeats, Reports reports) {
        this.leases = leases;
        this.decisions = decisions;
        this.heartbeats = heartbeats;
        this.reports = reports;
    }

    public void schedule(Scheduler scheduler) {
        scheduler.every(leases.rules().heartbeat(), "store the cluster's view", this::update);
    }

    private void update() {
        offer();
        // Until the reader has caught up, its view may be older than the stored one.
        if (decisions.isCaughtUp()) {
            leases.facts().storeView(decisions);
        }
        leases.facts().storePosition(heartbeats.last().server().wal());
    }

    private void offer() {
        if (!decisions.isCaughtUp()) {
            return;
        }
        // The order matters: the lease must be valid after the decision log was found to be lost.
        DecisionLog log = decisions.log();
        long now = leases.now();
        Optional<ViewOffer> offer = log.offer(
                leases.facts().view(),
                heartbeats.last().beat().boot(),
                leases.lease().isValid(now));
        boolean provisional = log.view().policy().provisional() != null;
        if (offer.isPresent() && !offering && !provisional) {
            LOG.warn("The decision log has no view of this cluster. Offering the stored view to the failover service.");
        } else if (offer.isEmpty() && offering) {
            LOG.info(
                    "The decision log has a view of this cluster again: version {}.",
                    log.view().version());
        }
        if (offer.isPresent()
                && (!offering || now - offeredAt >= (provisional ? PROVISIONAL_OFFER_MILLIS : OFFER_EVERY_MILLIS))) {
            offeredAt = now;
            reports.report(offer.get());
        }
        offering = offer.isPresent();
    }
}
