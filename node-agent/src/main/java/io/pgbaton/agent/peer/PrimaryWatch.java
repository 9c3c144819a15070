package io.pgbaton.agent.peer;

import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Probes the primary's agent several times per lease. After a Kafka stall, the failover service does not wait for
/// a primary that the voters cannot reach (rule F1a). The result never ends a lease.
public final class PrimaryWatch {

    private final DecisionLogState decisions;
    private final Duration timeout;
    private final PeerHttp http;
    private final Predicate<ClusterView> needed;
    private volatile @Nullable Contact last;

    /// `nanos` is the time of the last response, or null if every probe has failed.
    private record Contact(NodeId primary, @Nullable Long nanos) {}

    /// Probes only while `needed` accepts the current view.
    public PrimaryWatch(DecisionLogState decisions, Duration lease, PeerHttp http, Predicate<ClusterView> needed) {
        this.decisions = decisions;
        this.timeout = lease.dividedBy(3);
        this.http = http;
        this.needed = needed;
    }

    /// Whether the primary should be requesting grants from this server. A standby probes only if none arrive.
    public static boolean expectsGrantRequests(ClusterView view, NodeId self) {
        return (view.phase() instanceof Phase.Steady || view.phase() instanceof Phase.Freezing)
                && !view.isPrimary(self)
                && view.member(self).filter(ClusterView.Member::electable).isPresent();
    }

    /// Returns the last contact with the view's primary, or null if it is not being probed.
    public Heartbeat.@Nullable Sight sight() {
        Contact contact = last;
        if (contact == null || !decisions.log().view().isPrimary(contact.primary())) {
            return null;
        }
        Long nanos = contact.nanos();
        return new Heartbeat.Sight(contact.primary(), nanos == null ? null : (System.nanoTime() - nanos) / 1_000_000);
    }

    public void schedule(Scheduler scheduler) {
        scheduler.watch(timeout.toMillis() / 2, "probe the primary's agent", this::update);
    }

    private void update() {
        ClusterView view = decisions.log().view();
        last = view.primary()
                .filter(_ -> needed.test(view))
                .map(primary -> probe(view, primary))
                .orElse(null);
    }

    private Contact probe(ClusterView view, NodeId primary) {
        boolean responds = view.member(primary)
                .flatMap(member -> PeerHttp.endpoint(member, "/liveness"))
                .filter(this::isAlive)
                .isPresent();
        if (responds) {
            return new Contact(primary, System.nanoTime());
        }
        Contact before = last;
        return before != null && before.primary().equals(primary) ? before : new Contact(primary, null);
    }

    private boolean isAlive(PeerHttp.Endpoint endpoint) {
        try {
            return http.getPooled(endpoint, timeout).status() == 200;
        } catch (IOException e) {
            return false;
        }
    }
}
