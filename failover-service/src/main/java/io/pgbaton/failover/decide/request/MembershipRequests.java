package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.StandingOrders;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.NodeName;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.membership.CascadingReplication;
import io.pgbaton.failover.decide.membership.SynchronousSet;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Handles requests that register or unregister a member or change its upstream. They stay in effect until they are
/// reverted.
final class MembershipRequests {

    private final Situation situation;

    MembershipRequests(Situation situation) {
        this.situation = situation;
    }

    Feasibility register(NodeId node) {
        if (situation.view().member(node).isPresent()) {
            return Feasibility.refused(situation.name(node) + " is already a member of the cluster");
        }
        if (situation.of(node).described().isEmpty() || !situation.isReporting(node)) {
            return Feasibility.notYet("no recent heartbeat from the agent of node " + node
                    + "; start the agent, and the node joins automatically");
        }
        return checkJoin(node)
                .or(this::requireSteady)
                .orElse(Feasibility.possible("add " + situation.name(node) + " to the cluster"));
    }

    /// Refuses a node that can never join, instead of waiting for it.
    private Optional<Feasibility> checkJoin(NodeId node) {
        String name = situation.name(node);
        SystemId system = situation.view().reign().systemId();
        if (situation.view().members().stream()
                .anyMatch(member -> NodeName.same(member.profile().name(), name))) {
            return Optional.of(Feasibility.refused(
                    "another member is already named " + name + "; give node " + node + " a unique node_name"));
        }
        return situation
                .of(node)
                .systemId()
                .filter(own -> system != null && !own.equals(system))
                .map(own -> Feasibility.refused("the data directory of " + name + " has a different system identifier, "
                        + own + "; empty it and clone the node"));
    }

    Feasibility unregister(Request.UnregisterNode wish) {
        NodeId node = wish.node();
        if (situation.view().member(node).isEmpty()) {
            return Feasibility.refused("node " + node + " is not a member of this cluster");
        }
        if (situation.view().isPrimary(node)) {
            return Feasibility.refused(
                    situation.name(node) + " is the primary; run `pgbaton standby switchover` first");
        }
        List<String> downstream = downstreamOf(node);
        if (!downstream.isEmpty() && !wish.force()) {
            return Feasibility.refused(String.join(", ", downstream) + " streams from " + situation.name(node)
                    + "; change its upstream with `pgbaton standby follow` first, or unregister with --force");
        }
        if (SynchronousSet.isIndispensable(situation, node)) {
            return Feasibility.refused(indispensableMessage(node));
        }
        return requireSteady()
                .orElse(Feasibility.possible(
                        "remove " + situation.name(node) + " from the cluster without stopping its server"));
    }

    private String indispensableMessage(NodeId node) {
        return "strict synchronous mode requires " + situation.name(node)
                + ", and no other standby can replace it; add another standby first, or set synchronous_mode=on with pgbaton cluster policy set";
    }

    private List<String> downstreamOf(NodeId node) {
        return situation.view().members().stream()
                .filter(member -> node.equals(member.upstream()))
                .map(member -> situation.name(member.node()))
                .toList();
    }

    Feasibility follow(Request.FollowUpstream wish) {
        NodeId node = wish.node();
        if (!situation.isServer(node)) {
            return Feasibility.refused("node " + node + " is not a server of this cluster");
        }
        if (situation.view().isPrimary(node)) {
            return Feasibility.refused(situation.name(node) + " is the primary and cannot follow another node");
        }
        if (!situation.isReporting(node)) {
            return Feasibility.notYet("no recent heartbeat from the agent of " + situation.name(node));
        }
        NodeId upstream = wish.upstream();
        String objection = upstream == null ? null : new CascadingReplication(situation).objection(node, upstream);
        if (objection != null) {
            return Feasibility.refused(objection);
        }
        return requireSteady()
                .orElse(Feasibility.possible("make " + situation.name(node) + " stream from " + nameOf(upstream)));
    }

    private String nameOf(@Nullable NodeId upstream) {
        return upstream == null ? "the current primary" : situation.name(upstream);
    }

    void execute(DecisionBuilder draft, Request request) {
        StandingOrders orders = situation.orders();
        String by = request.asked().by();
        switch (request.wish()) {
            case Request.RegisterNode(NodeId node) ->
                storeOrders(
                        draft,
                        orders.register(node),
                        new DecisionBuilder.Justification(
                                Reason.NODE_REGISTERED, by + " registered node " + node + ""));
            case Request.UnregisterNode(NodeId node, boolean _) ->
                storeOrders(
                        draft,
                        orders.unregister(node),
                        new DecisionBuilder.Justification(
                                Reason.NODE_UNREGISTERED, by + " unregistered " + situation.name(node)));
            case Request.FollowUpstream wish -> follow(draft, request, wish);
            default -> throw new IllegalArgumentException("not a membership request: " + request.wish());
        }
    }

    /// For a node that is not a member yet, the upstream applies as soon as it joins.
    void recordUpstream(DecisionBuilder draft, Request request, NodeId node, NodeId upstream) {
        storeOrders(
                draft,
                situation.orders().with(new StandingOrders.Course(node, upstream)),
                new DecisionBuilder.Justification(
                        Reason.UPSTREAM_CHANGED,
                        request.asked().by() + " requested that " + situation.name(node)
                                + " is cloned from and streams from " + situation.name(upstream)));
    }

    private void follow(DecisionBuilder draft, Request request, Request.FollowUpstream wish) {
        NodeId node = wish.node();
        NodeId upstream = wish.upstream() == null ? situation.primary() : wish.upstream();
        StandingOrders orders = situation.orders().with(new StandingOrders.Course(node, wish.upstream()));
        draft.setPolicy(situation.view().policy().with(orders));
        List<ClusterView.Member> members = situation.view().members().stream()
                .map(member -> member.node().equals(node) ? moved(member, upstream) : member)
                .toList();
        draft.members(
                members,
                new DecisionBuilder.Justification(
                        Reason.UPSTREAM_CHANGED,
                        request.asked().by() + " changed the upstream of " + situation.name(node) + " to "
                                + situation.name(upstream)));
        draft.mark(Milestone.of(Milestone.Kind.FOLLOW_SENT, node));
        draft.command(version -> new Decision.Follow(
                situation.view().cluster(), version, situation.view().term(), node, upstream));
        boolean alreadyFollowing = situation
                .of(node)
                .lastHeartbeat()
                .flatMap(last -> last.upstream())
                .filter(upstream::equals)
                .isPresent();
        if (alreadyFollowing) {
            draft.emit(EventDraft.of(
                            EventKind.STANDBY_FOLLOW,
                            situation.name(node) + " is already streaming from " + situation.name(upstream))
                    .about(node)
                    .forRequest(request.id()));
        }
    }

    /// A cascaded standby is not electable, because it does not stream from the primary.
    private ClusterView.Member moved(ClusterView.Member member, NodeId upstream) {
        boolean electable = member.electable() && situation.view().isPrimary(upstream);
        return new ClusterView.Member(member.node(), member.profile(), electable, upstream);
    }

    private void storeOrders(DecisionBuilder draft, StandingOrders orders, DecisionBuilder.Justification why) {
        draft.setPolicy(situation.view().policy().with(orders));
        draft.phase(situation.view().phase(), why);
    }

    /// The membership cannot change during a failover or switchover.
    private Optional<Feasibility> requireSteady() {
        return Feasibility.checkPhase(situation.view().phase());
    }
}
