package io.pgbaton.agent.peer;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// On a witness, probes the primary's agent several times per lease. The result is informational: the witness votes
/// through grants and promises.
public final class PrimaryWatch implements Runnable {

    private final DecisionLogState decisions;
    private final Duration timeout;
    private final PeerHttp http;
    private volatile @Nullable Contact last;

    private record Contact(NodeId primary, long nanos) {}

    public PrimaryWatch(DecisionLogState decisions, Duration lease, PeerHttp http) {
        this.decisions = decisions;
        this.timeout = lease.dividedBy(3);
        this.http = http;
    }

    /// Returns the last contact with the primary, or null if the view has no primary.
    public Heartbeat.@Nullable Sight sight() {
        NodeId primary = decisions.log().view().primary().orElse(null);
        Contact contact = last;
        if (primary == null) {
            return null;
        }
        return contact != null && contact.primary().equals(primary)
                ? new Heartbeat.Sight(primary, (System.nanoTime() - contact.nanos()) / 1_000_000)
                : new Heartbeat.Sight(primary, null);
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            ClusterView view = decisions.log().view();
            view.primary().filter(primary -> responds(view, primary)).ifPresent(primary -> {
                last = new Contact(primary, System.nanoTime());
            });
            Pause.millis(timeout.toMillis() / 2);
        }
    }

    private boolean responds(ClusterView view, NodeId primary) {
        return view.member(primary)
                .flatMap(member -> PeerHttp.endpoint(member, "/liveness"))
                .filter(this::isAlive)
                .isPresent();
    }

    private boolean isAlive(PeerHttp.Endpoint endpoint) {
        try {
            return http.getPooled(endpoint, timeout).status() == 200;
        } catch (IOException e) {
            return false;
        }
    }
}
