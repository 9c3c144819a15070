package io.pgbaton.agent.peer;

import io.pgbaton.agent.concurrent.SharedResult;
import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.Reach;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.NodeProfile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Tests on request whether this host can reach the members of its cluster. Probes run in parallel with a timeout
/// of three seconds, and the result is cached for two seconds.
public final class Reachability {

    static final Duration FRESH = Duration.ofSeconds(2);
    static final Duration WHOLE = Duration.ofSeconds(3);
    /// The timeout of the slowest probe plus a margin.
    private static final Duration FOR_A_LOOK = WHOLE.plusSeconds(1);

    private final AgentConfig.Node me;
    private final DecisionLogState decisions;
    private final LeaseState leases;
    private final ReachProbe probe;
    private final ReachRelay relay;
    private final SharedResult<Reach> looks = new SharedResult<>(FRESH);
    private final Map<Line, SharedResult<Reach.Way>> lines = new ConcurrentHashMap<>();

    /// The connection from this host to one member's server or agent.
    private record Line(NodeId node, boolean server) {}

    public Reachability(AgentConfig config, PeerHttp http, DecisionLogState decisions, LeaseState leases) {
        this.me = config.node();
        this.decisions = decisions;
        this.leases = leases;
        this.probe = new ReachProbe(config, http);
        this.relay = new ReachRelay(http);
    }

    /// The result of a request. Each `message` is one line for operators.
    public sealed interface Answer {}

    public record Looked(Reach reach) implements Answer {}

    /// This agent has no view of its cluster yet, or is too busy.
    public record NotYet(String why) implements Answer {}

    public record NoSuchNode(String why) implements Answer {}

    /// The request to another agent failed.
    public record NotRelayed(String why) implements Answer {}

    public Answer fromHere() {
        ClusterView view = view();
        if (view.version() == 0) {
            return new NotYet("the agent of node " + me.id() + " has no view of cluster " + me.cluster()
                    + " yet; try again shortly");
        }
        try {
            return new Looked(looks.within(FOR_A_LOOK, () -> look(view)));
        } catch (TimeoutException e) {
            return new NotYet("the agent of node " + me.id() + " is too busy to test connectivity; try again shortly");
        }
    }

    /// Returns the report of another node's agent. Only members are queried, at their address in the view.
    public Answer from(NodeId node) {
        if (node.equals(me.id())) {
            return fromHere();
        }
        return view().member(node)
                .map(relay::ask)
                .orElseGet(() -> new NoSuchNode("node " + node + " is not a member of cluster " + me.cluster()
                 + " according to the agent of node " + me.id()));
    }

    private ClusterView view() {
        ClusterView read = decisions.log().view();
        return read.version() > 0 ? read : leases.facts().view().orElse(read);
    }

    private Reach look(ClusterView view) {
        long deadline = System.nanoTime() + WHOLE.toNanos();
        // Start all probes before waiting for the first.
        List<Begun> begun = view.members().stream().map(this::begin).toList();
        List<Reach.Target> targets =
                begun.stream().map(one -> one.target(deadline)).toList();
        return new Reach(me.cluster(), me.id(), targets);
    }

    private Begun begin(ClusterView.Member member) {
        NodeId node = member.node();
        return new Begun(
                node,
                member.profile().kind() == NodeProfile.Kind.WITNESS
                        ? null
                        : line(node, true).begun(() -> probe.toServer(member)),
                line(node, false).begun(() -> probe.toAgent(member)));
    }

    /// Shares a probe that is still running instead of starting another.
    private SharedResult<Reach.Way> line(NodeId node, boolean server) {
        return lines.computeIfAbsent(new Line(node, server), _ -> new SharedResult<>(Duration.ZERO));
    }

    private record Begun(NodeId node, @Nullable Future<Reach.Way> server, Future<Reach.Way> agent) {

        Reach.Target target(long deadline) {
            return new Reach.Target(node, server == null ? null : outcome(server, deadline), outcome(agent, deadline));
        }

        private static Reach.Way outcome(Future<Reach.Way> attempt, long deadline) {
            try {
                return SharedResult.awaited(attempt, Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
            } catch (TimeoutException e) {
                return Reach.Way.blocked("no response within " + WHOLE.toSeconds() + " s");
            } catch (IllegalStateException e) {
                // A failure of one probe must not hide the results of the others.
                return Reach.Way.blocked(ErrorLine.of(e));
            }
        }
    }
}
