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
import io.pgbaton.failover.decide.membership.Cascade;
import io.pgbaton.failover.decide.membership.SynchronousSet;
import io.pgbaton.failover.decide.result.DecisionBuilder;
import io.pgbaton.failover.decide.result.EventDraft;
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
        if (situation.of(node).described().isEmpty() || !situation.isHeard(node)) {
            return Feasibility.notYet(
                    "no recent heartbeat from the agent of node " + node + "; start the agent, and the node joins automatically");
        }
        return againstJoining(node)
                .or(this::whileSteady)
                .orElse(Feasibility.possible("add " + situation.name(node) + " to the cluster"));
    }

    /// Refuses a node that can never join, instead of waiting for it.
    private Optional<Feasibility> againstJoining(NodeId node) {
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
            return Feasibility.refused(situation.name(node)
                    + " is the primary; run `pgbaton standby switchover` first");
        }
        List<String> downstream = downstreamOf(node);
        if (!downstream.isEmpty() && !wish.force()) {
            return Feasibility.refused(String.join(", ", downstream) + " streams from " + situation.name(node)
                    + "; change its upstream with `pgbaton standby follow` first, or unregister with --force");
        }
        if (SynchronousSet.cannotSpare(situation, node)) {
            return Feasibility.refused(notSpared(node));
        }
        return whileSteady()
                .orElse(Feasibility.possible(
                        "remove " + situation.name(node) + " from the cluster without stopping its server"));
    }

    private String notSpared(NodeId node) {
        return "strict synchronous mode requires " + situation.name(node)
                + ", and no other standby can replace it; add another standby first, or set synchronous-mode to on";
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
        if (!situation.isHeard(node)) {
            return Feasibility.notYet("no recent heartbeat from the agent of " + situation.name(node));
        }
        NodeId upstream = wish.upstream();
        String against = upstream == null ? null : new Cascade(situation).against(node, upstream);
        if (against != null) {
            return Feasibility.refused(against);
        }
        return whileSteady()
                .orElse(Feasibility.possible(
                        "make " + situation.name(node) + " stream from " + nameOf(upstream)));
    }

    private String nameOf(@Nullable NodeId upstream) {
        return upstream == null ? "the current primary" : situation.name(upstream);
    }

    void takeUp(DecisionBuilder draft, Request request) {
        StandingOrders orders = situation.orders();
        String by = request.asked().by();
        switch (request.wish()) {
            case Request.RegisterNode(NodeId node) ->
                order(
                        draft,
                        orders.register(node),
                        new DecisionBuilder.Why(Reason.NODE_REGISTERED, by + " registered node " + node + ""));
            case Request.UnregisterNode(NodeId node, boolean _) ->
                order(
                        draft,
                        orders.unregister(node),
                        new DecisionBuilder.Why(
                                Reason.NODE_UNREGISTERED, by + " unregistered " + situation.name(node)));
            case Request.FollowUpstream wish -> follow(draft, request, wish);
            default -> throw new IllegalArgumentException("not a membership request: " + request.wish());
        }
    }

    /// For a node that is not a member yet, the upstream applies as soon as it joins.
    void keepCourse(DecisionBuilder draft, Request request, NodeId node, NodeId upstream) {
        order(
                draft,
                situation.orders().with(new StandingOrders.Course(node, upstream)),
                new DecisionBuilder.Why(
                        Reason.UPSTREAM_CHANGED,
                        request.asked().by() + " requested that " + situation.name(node) + " is cloned from and streams from "
                                + situation.name(upstream)));
    }

    private void follow(DecisionBuilder draft, Request request, Request.FollowUpstream wish) {
        NodeId node = wish.node();
        NodeId upstream = wish.upstream() == null ? situation.primary() : wish.upstream();
        StandingOrders orders = situation.orders().with(new StandingOrders.Course(node, wish.upstream()));
        draft.bind(situation.view().policy().with(orders));
        List<ClusterView.Member> members = situation.view().members().stream()
                .map(member -> member.node().equals(node) ? moved(member, upstream) : member)
                .toList();
        draft.members(
                members,
                new DecisionBuilder.Why(
                        Reason.UPSTREAM_CHANGED,
                        request.asked().by() + " changed the upstream of " + situation.name(node) + " to "
                                + situation.name(upstream)));
        draft.mark(Milestone.of(Milestone.Kind.FOLLOW_SENT, node));
        draft.command(version -> new Decision.Follow(
                situation.view().cluster(), version, situation.view().term(), node, upstream));
        boolean there = situation
                .of(node)
                .heard()
                .flatMap(heard -> heard.upstream())
                .filter(upstream::equals)
                .isPresent();
        if (there) {
            draft.tell(EventDraft.of(
                            EventKind.STANDBY_FOLLOW,
                            situation.name(node) + " is already streaming from " + situation.name(upstream))
                    .about(node)
                    .answering(request.id()));
        }
    }

    /// A cascaded standby is not electable, because it does not stream from the primary.
    private ClusterView.Member moved(ClusterView.Member member, NodeId upstream) {
        boolean electable = member.electable() && situation.view().isPrimary(upstream);
        return new ClusterView.Member(member.node(), member.profile(), electable, upstream);
    }

    private void order(DecisionBuilder draft, StandingOrders orders, DecisionBuilder.Why why) {
        draft.bind(situation.view().policy().with(orders));
        draft.phase(situation.view().phase(), why);
    }

    /// The membership cannot change during a failover or switchover.
    private Optional<Feasibility> whileSteady() {
        return Feasibility.againstPhase(situation.view().phase());
    }
}
