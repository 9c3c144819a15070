package io.pgbaton.failover.decide.request;

import io.pgbaton.assessment.FitnessAssessment;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.decision.StandingOrders;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.request.ServiceAction;
import io.pgbaton.failover.decide.membership.SynchronousSet;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.Optional;

/// Handles requests to start, stop, restart, reload or checkpoint one server. The primary cannot be stopped this
/// way, because the end of its lease would cause a failover. It is restarted by a switchover to itself.
final class ServerActionRequests {

    static final String HUNG_SERVER_ADVICE =
            "'s server is hung; run `pgbaton node service --action=restart` to kill and restart it";

    private final Situation situation;

    ServerActionRequests(Situation situation) {
        this.situation = situation;
    }

    /// A restart that would leave a working server down or detached is refused. It remains a remedy for a broken one.
    Feasibility check(Request.ServeNode wish, boolean rolling) {
        Feasibility feasibility = checkState(wish);
        NodeId node = wish.node();
        boolean primary = situation.view().isPrimary(node);
        if (wish.action() != ServiceAction.RESTART
                || !(feasibility instanceof Feasibility.Possible)
                || situation.of(node).isHung()) {
            return feasibility;
        }
        FitnessAssessment fitness = situation.fitness();
        return (primary || situation.of(node).is(NodeCondition.STREAMING)
                        ? fitness.obstacleToRestart(node)
                        : fitness.obstacleToStart(node))
                .or(() -> primary ? fitness.stalledBy(node, rolling) : Optional.empty())
                .map(Feasibility::refused)
                .orElse(feasibility);
    }

    private Feasibility checkState(Request.ServeNode wish) {
        NodeId node = wish.node();
        Optional<ClusterView.Member> member = situation.view().member(node);
        // a node that was stopped before a removal or a registration can join only after it is started
        if (member.isEmpty() && !(wish.action() == ServiceAction.START && isStoppedByOperator(node))) {
            return Feasibility.refused("node " + node + " is not a member of this cluster");
        }
        if (member.isPresent() && !situation.isServer(node)) {
            return Feasibility.refused(situation.name(node) + " is a witness and has no server");
        }
        if (!situation.isReporting(node)) {
            return Feasibility.notYet("no recent heartbeat from the agent of " + situation.name(node));
        }
        // starting is allowed in every phase, because an election may be waiting for the stopped standby
        Optional<Feasibility> obstacle = wish.action() == ServiceAction.START
                ? Optional.empty()
                : Feasibility.checkPhase(situation.view().phase());
        return obstacle.orElseGet(() -> situation.view().isPrimary(node) ? ofPrimary(wish) : ofStandby(wish));
    }

    private Feasibility ofPrimary(Request.ServeNode wish) {
        String name = situation.name(wish.node());
        return switch (wish.action()) {
            case RELOAD, CHECKPOINT -> Feasibility.possible(wish.action().word() + " " + name);
            case START -> Feasibility.refused(name + " is the primary and is already running");
            case STOP ->
                Feasibility.refused(name + " is the primary; run `pgbaton standby switchover` first, then stop it");
            case RESTART -> restartPrimary(name);
        };
    }

    private Feasibility restartPrimary(String name) {
        NodeEvidence primary = situation.of(situation.primary());
        Optional<String> blocker = primary.promotionBlocker();
        if (blocker.isPresent()) {
            return Feasibility.refused(name + " could not be promoted after a restart: " + blocker.get());
        }
        String fallback = situation.view().policy().paused().isPresent()
                ? "promote no standby if it does not start, because automatic failover is paused"
                : "fail over if its startup makes no progress for "
                        + situation.rules().timeouts().promotion().toSeconds() + " s";
        return primary.is(NodeCondition.WRITABLE)
                ? Feasibility.possible(
                        "stop primary " + name + " cleanly, which interrupts all clients",
                        "start it, which empties unlogged tables, and promote it under term " + situation.nextTerm(),
                        fallback)
                : Feasibility.notYet("primary " + name + " is unhealthy");
    }

    private Feasibility ofStandby(Request.ServeNode wish) {
        String name = situation.name(wish.node());
        boolean hangs = situation.of(wish.node()).isHung();
        boolean down = situation.of(wish.node()).is(NodeCondition.DOWN) && !hangs;
        return switch (wish.action()) {
            case START -> hangs ? Feasibility.refused(name + HUNG_SERVER_ADVICE) : start(wish.node(), down);
            case STOP -> stop(wish.node(), down);
            case RESTART ->
                hangs
                        ? Feasibility.possible("kill the hung server of " + name + " and start it again")
                        : whenUp(wish, down);
            case RELOAD, CHECKPOINT -> hangs ? Feasibility.refused(name + HUNG_SERVER_ADVICE) : whenUp(wish, down);
        };
    }

    private Feasibility whenUp(Request.ServeNode wish, boolean down) {
        String name = situation.name(wish.node());
        if (!down) {
            return Feasibility.possible(wish.action().word() + " " + name);
        }
        return Feasibility.refused(
                isStoppedByOperator(wish.node())
                        ? name + " is down; start it with `pgbaton node service --action=start`"
                        : name
                                + " is down and its agent restarts it automatically; see the agent's log, or run `pgbaton node rejoin`");
    }

    private Feasibility stop(NodeId node, boolean down) {
        String name = situation.name(node);
        if (isStoppedByOperator(node) && down) {
            return Feasibility.refused(name + " is already stopped");
        }
        if (SynchronousSet.isIndispensable(situation, node)) {
            return Feasibility.refused("strict synchronous mode requires " + name
                    + ", and no other standby can replace it, so commits would"
                    + " block; add another standby first, or set synchronous_mode=on with pgbaton cluster policy set");
        }
        return Feasibility.possible(
                "stop " + name + " and keep it down until `pgbaton node service --action=start` is run");
    }

    private Feasibility start(NodeId node, boolean down) {
        String name = situation.name(node);
        if (!down) {
            return Feasibility.refused(name + " is already running");
        }
        return isStoppedByOperator(node)
                ? Feasibility.possible("start " + name)
                : Feasibility.refused(name
                        + " is down but was not stopped by an operator, so its agent restarts it automatically; see"
                        + " the agent's log, or run `pgbaton node rejoin`");
    }

    private boolean isStoppedByOperator(NodeId node) {
        return situation.orders().resting().contains(node);
    }

    /// The order is stored in the view before the command is sent, so that a stopped node is not restarted
    /// automatically.
    void execute(DecisionBuilder draft, Request request, Request.ServeNode wish) {
        NodeId node = wish.node();
        StandingOrders orders = situation.orders();
        switch (wish.action()) {
            case STOP -> {
                storeOrders(draft, orders.stop(node), request, wish);
                draft.command(version -> new Decision.Stop(
                        situation.view().cluster(), version, situation.view().term(), node));
            }
            case START -> {
                storeOrders(draft, orders.start(node), request, wish);
                draft.command(version -> new Decision.Start(
                        situation.view().cluster(), version, situation.view().term(), node));
            }
            case RESTART -> {
                if (situation.view().isPrimary(node)) {
                    SwitchoverStart.begin(situation, draft, new Phase.Switchover(request.id(), node));
                } else {
                    sendAction(draft, request, node, ServiceAction.RESTART);
                }
            }
            case RELOAD, CHECKPOINT -> sendAction(draft, request, wish.node(), wish.action());
        }
    }

    private void sendAction(DecisionBuilder draft, Request request, NodeId node, ServiceAction action) {
        draft.command(version -> new Decision.Serve(
                situation.view().cluster(),
                version,
                situation.view().term(),
                node,
                new Decision.Service(action, request.id(), situation.of(node).boot())));
    }

    private void storeOrders(DecisionBuilder draft, StandingOrders orders, Request request, Request.ServeNode wish) {
        draft.setPolicy(situation.view().policy().with(orders));
        String details =
                request.asked().by() + " requested to " + wish.action().word() + " " + situation.name(wish.node());
        draft.phase(situation.view().phase(), new DecisionBuilder.Justification(Reason.NODE_RESTING, details));
    }
}
