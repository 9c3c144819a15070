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
    private final Duration deadline;
    private final PeerHttp http;
    private volatile @Nullable Answered last;

    private record Answered(NodeId primary, long nanos) {}

    public PrimaryWatch(DecisionLogState decisions, Duration lease, PeerHttp http) {
        this.decisions = decisions;
        this.deadline = lease.dividedBy(3);
        this.http = http;
    }

    /// Returns the last contact with the primary, or null if the view has no primary.
    public Heartbeat.@Nullable Sight sight() {
        NodeId primary = decisions.log().view().primary().orElse(null);
        Answered answered = last;
        if (primary == null) {
            return null;
        }
        return answered != null && answered.primary().equals(primary)
                ? new Heartbeat.Sight(primary, (System.nanoTime() - answered.nanos()) / 1_000_000)
                : new Heartbeat.Sight(primary, null);
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            ClusterView view = decisions.log().view();
            view.primary().filter(primary -> answers(view, primary)).ifPresent(primary -> {
                last = new Answered(primary, System.nanoTime());
            });
            Pause.millis(deadline.toMillis() / 2);
        }
    }

    private boolean answers(ClusterView view, NodeId primary) {
        return view.member(primary)
                .flatMap(member -> PeerHttp.page(member, "/liveness"))
                .filter(this::isThere)
                .isPresent();
    }

    private boolean isThere(PeerHttp.Page page) {
        try {
            return http.ask(page, deadline).status() == 200;
        } catch (IOException e) {
            return false;
        }
    }
}
