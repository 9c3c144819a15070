package io.pgbaton.agent.peer;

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
public final class ActiveAgentCheck {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

    private final PeerHttp http;
    private final DecisionLogState decisions;
    private final LeaseState leases;
    private final String boot;
    private final Runnable onChange;

    private boolean reached;
    private long reachedSince;
    private volatile boolean takeoverAllowed;

    /// `onChange` runs whenever this agent gains or loses the right to take over.
    public ActiveAgentCheck(
            PeerHttp http, DecisionLogState decisions, LeaseState leases, String boot, Runnable onChange) {
        this.http = http;
        this.decisions = decisions;
        this.leases = leases;
        this.boot = boot;
        this.onChange = onChange;
    }

    /// Whether the view registers this agent. Uses the stored view until one has been read from the decision log.
    public boolean isActive() {
        ClusterView latest = decisions.log().view();
        ClusterView view = latest.version() > 0 ? latest : leases.facts().view().orElse(latest);
        return view.admits(http.self().id(), boot);
    }

    public boolean mayTakeOver() {
        return takeoverAllowed || isActive();
    }

    public void update() {
        boolean before = takeoverAllowed;
        boolean reachable = !isActive() && isReachable();
        long time = System.nanoTime();
        if (reachable && !reached) {
            reachedSince = time;
        }
        reached = reachable;
        takeoverAllowed = reachable
                && (time - reachedSince) / 1_000_000
                        >= leases.rules().longestGrant(decisions.log().view());
        if (before != takeoverAllowed) {
            onChange.run();
        }
    }

    private record NodeResponse(NodeDescribed described) {}

    private boolean isReachable() {
        try {
            PeerHttp.Response response = http.get(http.advertisedEndpoint("/api/v1/node"), REQUEST_TIMEOUT);
            return response.status() == 200
                    && response.as(NodeResponse.class)
                            instanceof JsonCodec.Known<NodeResponse>(NodeResponse(NodeDescribed found))
                    && found.boot().equals(boot);
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
