package io.pgbaton.agent.provisional;

import io.pgbaton.agent.concurrent.LogThrottle;
import io.pgbaton.agent.decide.OfflineRules;
import io.pgbaton.agent.decide.ProvisionalViews;
import io.pgbaton.agent.decide.TermConsent;
import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.move.ClusterContext;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Role;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets a fenced primary resume with the consent of all other servers, and distributes a provisional view until the
/// failover service has adopted it (rule T1). The control loop performs the promotion.
public final class ProvisionalPrimary {

    private static final Logger LOG = LoggerFactory.getLogger(ProvisionalPrimary.class);

    private final TermExchange exchange;
    private final ClusterContext cluster;
    private final LongSupplier ackAgeMillis;
    private final EmergencyPromotion emergency;
    private @Nullable ClusterView distributed;
    private long waitingSince;
    private final LogThrottle warnings = new LogThrottle();

    /// `ackAgeMillis` returns the time since Kafka last acknowledged a heartbeat.
    public ProvisionalPrimary(TermExchange exchange, LongSupplier ackAgeMillis) {
        this.exchange = exchange;
        this.cluster = exchange.cluster();
        this.ackAgeMillis = ackAgeMillis;
        this.emergency = new EmergencyPromotion(exchange);
        this.waitingSince = cluster.leases().now();
    }

    public void update() throws IOException {
        if (!cluster.leases().isStopping()) {
            emergency.serveRequest();
            resumeIfDue();
            distribute();
        }
    }

    private void resumeIfDue() {
        ClusterView known = exchange.known();
        Heartbeat own = cluster.heartbeats().last();
        long now = cluster.leases().now();
        Optional<ClusterView> next = ProvisionalViews.resumed(
                        known, exchange.self(), cluster.durable().current())
                .filter(_ ->
                        own.servesAs(Role.STANDBY) && !cluster.leases().lease().leads());
        if (next.isEmpty()) {
            waitingSince = now;
        } else if (OfflineRules.isControlPlaneAbsent(known, ackAgeMillis.getAsLong(), now - waitingSince)) {
            TermExchange.Poll poll = exchange.askPeers(next.get(), false);
            poll.refusal(known)
                    .or(() -> poll.missing(known))
                    .or(() -> poll.unknownWal(known))
                    .or(() -> poll.moreWal(known, other -> TermConsent.preventsResumption(other, own)))
                    .or(() -> exchange.askSelf(next.get(), true))
                    .ifPresent(this::report);
        }
    }

    private void distribute() {
        ClusterView known = cluster.view();
        LeaseClock lease = cluster.leases().lease();
        if (known.policy().provisional() == null
                || !known.isPrimary(exchange.self())
                || !lease.term().equals(known.term())) {
            return;
        }
        ClusterView view =
                ProvisionalViews.completed(known, cluster.heartbeats().last());
        if (view.equals(distributed) || exchange.askSelf(view, true).isPresent()) {
            return;
        }
        long sentAt = cluster.leases().sendTime();
        TermExchange.Poll poll = exchange.askPeers(view, true);
        Optional<String> obstacle = poll.refusal(view).or(() -> poll.missing(view));
        if (lease.begun()) {
            distributed = obstacle.isEmpty() ? view : null;
        } else if (poll.refusal(view).isEmpty()
                && emergency
                        .confirmedStopped(view.term())
                        .containsAll(poll.unreachable().keySet())) {
            // A standalone primary depends on no grant, so the wait for an unreachable node costs it no lease time.
            long from =
                    lease.leadership().voters().standalone() ? cluster.leases().sendTime() : sentAt;
            cluster.leases().change((clock, now) -> clock.consented(view.term(), from, now));
        } else {
            obstacle.ifPresent(this::report);
        }
    }

    private void report(String obstacle) {
        if (warnings.isDue(obstacle)) {
            LOG.warn(
                    "Cannot become the primary without the failover service: {}. See docs/troubleshooting/kafka-outage.md.",
                    obstacle);
        }
    }
}
