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

    static final Duration CACHE_TIME = Duration.ofSeconds(2);
    static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
    /// The timeout of the slowest probe plus a margin.
    private static final Duration REPORT_TIMEOUT = PROBE_TIMEOUT.plusSeconds(1);

    private final AgentConfig.Node self;
    private final DecisionLogState decisions;
    private final LeaseState leases;
    private final ReachProbe probe;
    private final ReachRelay relay;
    private final PeerRoles roles;
    private final SharedResult<Map<NodeId, PeerRoles.Status>> statuses = new SharedResult<>(Duration.ofSeconds(1));
    private final SharedResult<Reach> reports = new SharedResult<>(CACHE_TIME);
    private final Map<Link, SharedResult<Reach.Way>> links = new ConcurrentHashMap<>();

    /// The connection from this host to one member's server or agent.
    private record Link(NodeId node, boolean server) {}

    public Reachability(AgentConfig config, PeerHttp http, DecisionLogState decisions, LeaseState leases) {
        this.self = config.node();
        this.decisions = decisions;
        this.leases = leases;
        this.probe = new ReachProbe(config, http);
        this.relay = new ReachRelay(http);
        this.roles = new PeerRoles(http);
    }

    /// The result of a request. Each `message` is one line for operators.
    public sealed interface Result {}

    public record Success(Reach reach) implements Result {}

    /// This agent has no view of its cluster yet, or is too busy.
    public record Unavailable(String message) implements Result {}

    public record NoSuchNode(String message) implements Result {}

    /// The request to another agent failed.
    public record NotRelayed(String message) implements Result {}

    public Result fromHere() {
        ClusterView view = view();
        if (view.version() == 0) {
            return new Unavailable("the agent of node " + self.id() + " has no view of cluster " + self.cluster()
                    + " yet; try again shortly");
        }
        try {
            return new Success(reports.get(REPORT_TIMEOUT, () -> probeAll(view)));
        } catch (TimeoutException e) {
            return new Unavailable(
                    "the agent of node " + self.id() + " is too busy to test connectivity; try again shortly");
        }
    }

    /// Returns the report of another node's agent. Only members are queried, at their address in the view.
    public Result from(NodeId node) {
        if (node.equals(self.id())) {
            return fromHere();
        }
        return view().member(node)
                .map(relay::fetch)
                .orElseGet(() -> new NoSuchNode("node " + node + " is not a member of cluster " + self.cluster()
                        + " according to the agent of node " + self.id()));
    }

    /// Returns the status of each server whose agent is reachable.
    public Map<NodeId, PeerRoles.Status> members() {
        try {
            return statuses.get(REPORT_TIMEOUT, () -> roles.all(view()));
        } catch (TimeoutException _) {
            return Map.of();
        }
    }

    private ClusterView view() {
        ClusterView latest = decisions.log().view();
        return latest.version() > 0 ? latest : leases.facts().view().orElse(latest);
    }

    private Reach probeAll(ClusterView view) {
        long deadline = System.nanoTime() + PROBE_TIMEOUT.toNanos();
        // Start all probes before waiting for the first.
        List<PendingProbe> pending = view.members().stream().map(this::begin).toList();
        List<Reach.Target> targets =
                pending.stream().map(one -> one.target(deadline)).toList();
        return new Reach(self.cluster(), self.id(), targets);
    }

    private PendingProbe begin(ClusterView.Member member) {
        NodeId node = member.node();
        return new PendingProbe(
                node,
                member.profile().kind() == NodeProfile.Kind.WITNESS
                        ? null
                        : link(node, true).submit(() -> probe.toServer(member)),
                link(node, false).submit(() -> probe.toAgent(member)));
    }

    /// Shares a probe that is still running instead of starting another.
    private SharedResult<Reach.Way> link(NodeId node, boolean server) {
        return links.computeIfAbsent(new Link(node, server), _ -> new SharedResult<>(Duration.ZERO));
    }

    private record PendingProbe(NodeId node, @Nullable Future<Reach.Way> server, Future<Reach.Way> agent) {

        Reach.Target target(long deadline) {
            return new Reach.Target(node, server == null ? null : outcome(server, deadline), outcome(agent, deadline));
        }

        private static Reach.Way outcome(Future<Reach.Way> attempt, long deadline) {
            try {
                return SharedResult.await(attempt, Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
            } catch (TimeoutException e) {
                return Reach.Way.blocked("no response within " + PROBE_TIMEOUT.toSeconds() + " s");
            } catch (IllegalStateException e) {
                // A failure of one probe must not hide the results of the others.
                return Reach.Way.blocked(ErrorLine.of(e));
            }
        }
    }
}
