package io.pgbaton.agent.peer;

import io.pgbaton.agent.concurrent.Pause;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.NodeDescribed;
import java.io.IOException;
import java.time.Duration;

/// Tracks whether this agent is the one registered for its node (rule D2) and, if not, whether it may take over.
///
/// A primary requests grants at the addresses in its view (rule L2). This agent may therefore take over only after
/// it has been reachable at its `advertised_peer_url` for longer than a grant lasts. By then no other agent grants
/// at that address, and all earlier grants have expired.
public final class AgentInForce implements Runnable {

    private static final Duration LOOK_AGAIN = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final PeerHttp http;
    private final DecisionLogState book;
    private final LeaseState leases;
    private final String boot;
    private final Runnable changed;
    private final Duration longEnough;
    private boolean reached;
    private long reachedSince;
    private volatile boolean proven;

    /// `onChange` runs whenever this agent gains or loses the right to take over.
    public AgentInForce(PeerHttp http, DecisionLogState book, LeaseState leases, String boot, Runnable changed) {
        this.http = http;
        this.book = book;
        this.leases = leases;
        this.boot = boot;
        this.changed = changed;
        this.longEnough = Duration.ofMillis(leases.rules().grantLasts());
    }

    /// Whether the view registers this agent. Uses the stored view until one has been read from the decision log.
    public boolean isInForce() {
        ClusterView read = book.log().view();
        ClusterView view = read.version() > 0 ? read : leases.facts().view().orElse(read);
        return view.admits(http.me().id(), boot);
    }

    public boolean mayTakeOver() {
        return proven || isInForce();
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            boolean before = proven;
            look(!isInForce() && isReached());
            if (before != proven) {
                changed.run();
            }
            Pause.millis(LOOK_AGAIN.toMillis());
        }
    }

    private void look(boolean now) {
        long time = System.nanoTime();
        if (now && !reached) {
            reachedSince = time;
        }
        reached = now;
        proven = now && time - reachedSince >= longEnough.toNanos();
    }

    private record Page(NodeDescribed described) {}

    private boolean isReached() {
        try {
            PeerHttp.Answer answer = http.get(http.own("/api/v1/node"), PATIENCE);
            return answer.status() == 200
                    && answer.as(Page.class) instanceof JsonCodec.Known<Page>(Page(NodeDescribed found))
                    && found.boot().equals(boot);
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
