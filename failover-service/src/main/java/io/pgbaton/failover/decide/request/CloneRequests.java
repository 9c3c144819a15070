package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.contracts.request.CloneOptions;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.membership.CascadingReplication;
import io.pgbaton.failover.decide.membership.SynchronousSet;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;

/// Handles requests to clone into an empty data directory, or to reinitialize a standby that has data.
record CloneRequests(Situation situation) {
    /// The caller has checked that the cluster has a healthy primary.
    Feasibility check(Request.CloneStandby wish) {
        NodeId id = wish.node();
        NodeId upstream = wish.upstream();
        boolean reinit = CloneOptions.replacesData(wish.options());
        NodeEvidence node = situation.of(id);
        if (node.described().isEmpty() || !situation.isReporting(id)) {
            return Feasibility.notYet("no recent heartbeat from the agent of node " + id);
        }
        String name = situation.name(id);
        if (node.heartbeat().orElseThrow().server().state() == ServerState.REBUILDING) {
            return Feasibility.refused(
                    name + " is being rebuilt; wait until it finishes (`pgbaton cluster show` shows the progress)");
        }
        if (!reinit && !node.is(NodeCondition.EMPTY)) {
            return Feasibility.refused("the data directory of " + name
                    + " is not empty; empty it first, or rejoin the node. `pgbaton node reinit` replaces its data");
        }
        if (reinit && upstream != null) {
            return Feasibility.refused("a reinitialization always copies the primary; omit the upstream");
        }
        String objection = upstream == null ? null : new CascadingReplication(situation).objection(id, upstream);
        if (objection != null) {
            return Feasibility.refused(objection);
        }
        String source = upstream == null ? situation.primaryName() : situation.name(upstream);
        return reinit
                ? checkReinit(id, source)
                : Feasibility.possible("copy " + source + " to " + name, "start it and stream from " + source);
    }

    private Feasibility checkReinit(NodeId id, String source) {
        String name = situation.name(id);
        NodeEvidence node = situation.of(id);
        SystemId system = situation.view().reign().systemId();
        if (situation.view().isPrimary(id)) {
            return Feasibility.refused(name + " is the primary; run `pgbaton standby switchover` first");
        }
        if (node.is(NodeCondition.WITNESS)) {
            return Feasibility.refused(name + " is a witness and has no server");
        }
        if (node.is(NodeCondition.WRITABLE)) {
            return Feasibility.notYet(name + " accepts writes and is not fenced yet");
        }
        if (system != null && node.systemId().filter(own -> !own.equals(system)).isPresent()) {
            return Feasibility.refused("the data directory of " + name + " has a different system identifier and may be"
                    + " the only copy of another database; move it aside, then run `pgbaton standby clone`");
        }
        if (node.is(NodeCondition.STREAMING) && SynchronousSet.isIndispensable(situation, id)) {
            return Feasibility.refused(
                    "strict synchronous mode requires " + name
                            + ", so commits would block; add another standby first, or set synchronous_mode=on with pgbaton cluster policy set");
        }
        return Feasibility.possible(
                "stop " + name,
                "copy " + source + " to " + name,
                "delete the old data of " + name + " when the copy is complete",
                "start it as a standby");
    }

    void execute(DecisionBuilder draft, Request request, Request.CloneStandby wish) {
        NodeId upstream = wish.upstream() == null ? situation.primary() : wish.upstream();
        if (wish.upstream() != null) {
            new MembershipRequests(situation).recordUpstream(draft, request, wish.node(), upstream);
        } else if (situation.orders().resting().contains(wish.node())) {
            draft.setPolicy(situation.view().policy().with(situation.orders().start(wish.node())));
            draft.phase(
                    situation.view().phase(),
                    new DecisionBuilder.Justification(
                            Reason.NODE_RESTING,
                            request.asked().by() + " requested to clone and start " + situation.name(wish.node())));
        }
        draft.command(version -> new Decision.Clone(
                situation.view().cluster(),
                version,
                situation.view().term(),
                wish.node(),
                upstream,
                wish.options(),
                request.id(),
                situation.of(wish.node()).boot()));
    }
}
