package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.List;
import java.util.Optional;

/// Handles the requests that start or end a cluster's history: registering its primary, registering it again after a
/// restore or an upgrade (rule C1), and removing the cluster (rule C2).
record LifecycleRequests(Situation situation) {

    Feasibility checkRegister(NodeId id) {
        if (isRegistered()) {
            return Feasibility.refused("the cluster already has a primary: " + situation.primaryName()
                    + (isReplaced(id)
                            ? "; use --force to replace the cluster's data with that of " + situation.name(id)
                            : ""));
        }
        return checkAgent(id).orElseGet(() -> checkServer(id));
    }

    private Feasibility checkServer(NodeId id) {
        String name = situation.name(id);
        return switch (situation.of(id).lastHeartbeat().orElseThrow().condition()) {
            case WRITABLE ->
                Feasibility.possible("adopt " + name + ", which is already writable, as the first primary");
            case STREAMING, DETACHED -> Feasibility.possible("promote " + name + " as the first primary");
            case BUSY -> Feasibility.notYet("the server of " + name + " is starting");
            case DOWN -> Feasibility.notYet("the server of " + name + " is not running");
            case EMPTY -> Feasibility.refused(name + " has an empty data directory; run initdb first");
            case WITNESS -> Feasibility.refused(name + " is a witness and has no server");
        };
    }

    Feasibility checkReregister(Request.ReregisterPrimary wish) {
        NodeId id = wish.node();
        if (!isRegistered()) {
            return checkRegister(id);
        }
        return checkAgent(id).or(() -> checkStopped(wish.confirmsStopped())).orElseGet(() -> checkReplaced(id));
    }

    private Feasibility checkReplaced(NodeId id) {
        String name = situation.name(id);
        if (!isReplaced(id)) {
            return Feasibility.notYet("the cluster already has a primary, " + situation.primaryName() + ", and " + name
                    + " has neither reached a recovery target nor a new system identifier");
        }
        return hasNewSystemId(id)
                ? Feasibility.possible(
                        "change the cluster's system identifier to "
                                + situation.of(id).systemId().orElseThrow(),
                        "promote " + name + " under term " + situation.nextTerm(),
                        "the standbys must be cloned again")
                : Feasibility.possible(
                        "promote " + name + " at its recovery target under term " + situation.nextTerm(),
                        "rewind or clone the standbys, which discards all later transactions");
    }

    Feasibility checkRemove(Request.RemoveCluster wish) {
        if (!isRegistered()) {
            return Feasibility.refused("the cluster is not registered");
        }
        return checkStopped(wish.confirmsStopped())
                .orElse(Feasibility.possible(
                        "unregister all nodes and remove the cluster from the fleet",
                        "keep its data directories, events and history"));
    }

    private boolean isRegistered() {
        return !(situation.view().phase() instanceof Phase.Unregistered);
    }

    private boolean isReplaced(NodeId id) {
        return hasNewSystemId(id) || situation.of(id).trouble().equals(Optional.of(Reason.RESTORE_COMPLETE));
    }

    private boolean hasNewSystemId(NodeId id) {
        SystemId current = situation.view().reign().systemId();
        return current != null
                && situation
                        .of(id)
                        .systemId()
                        .filter(own -> !own.equals(current))
                        .isPresent();
    }

    private Optional<Feasibility> checkAgent(NodeId id) {
        NodeEvidence node = situation.of(id);
        if (node.described().isEmpty() || !situation.isReporting(id)) {
            return Optional.of(Feasibility.notYet("no recent heartbeat from the agent of node " + id));
        }
        if (node.isDuplicate(situation.moment())) {
            return Optional.of(new Feasibility.Refused(Reason.DUPLICATE_NODE, "two agents use node ID " + id));
        }
        return node.trouble()
                .filter(Reason.RESTORE_IN_PROGRESS::equals)
                .map(_ -> Feasibility.notYet(situation.name(id) + " has not reached its recovery target yet"));
    }

    /// No election follows, so no promise ends the peer route. The lease must have been released, or the operator
    /// must vouch for a silent primary.
    private Optional<Feasibility> checkStopped(boolean confirmed) {
        LeaseStatus lease = situation.lease();
        if (lease.hasCertainlyEnded() || (confirmed && lease.hasEnded())) {
            return Optional.empty();
        }
        String primary = situation.primaryName();
        if (lease.hasEnded()) {
            return Optional.of(new Feasibility.Refused(
                    Reason.PRIMARY_MAY_BE_RUNNING,
                    "primary " + primary + " is unreachable and may still accept writes; make sure that it is stopped,"
                            + " then repeat the command with --unreachable-stopped"));
        }
        return Optional.of(
                situation.of(situation.primary()).is(NodeCondition.WRITABLE)
                                && situation.isReporting(situation.primary())
                        ? Feasibility.refused("the cluster already has a primary, and " + primary
                                + " is running; pause automatic failover and stop the agents of all nodes first")
                        : Feasibility.notYet("the lease of primary " + primary + " has not ended yet"));
    }

    /// Starts a term above every promised one, with `id` as the only member. The other nodes join as new standbys,
    /// so none can be elected before it streams from this primary.
    void register(DecisionBuilder draft, Request request, NodeId id) {
        NodeEvidence node = situation.of(id);
        Term first = situation.nextTerm();
        List<ClusterView.Opened> opened =
                hasNewSystemId(id) ? List.of() : situation.view().reign().opened();
        ClusterPolicy policy = situation.view().policy();
        draft.setPolicy(new ClusterPolicy(
                policy.pause(), null, null, policy.standingOrders().register(id).start(id)));
        draft.change(
                new ClusterView.Reign(first, id, node.systemId().orElse(null), null, opened, null),
                new Phase.Promoting(null, Reason.PRIMARY_REGISTERED, new Phase.Switchover(request.id(), id)),
                List.of(new ClusterView.Member(id, node.described().orElseThrow(), true, null)),
                new DecisionBuilder.Justification(
                        Reason.PRIMARY_REGISTERED, request.asked().by() + " registered " + situation.name(id)));
        draft.mark(Milestone.of(Milestone.Kind.PROMOTE_SENT));
        draft.command(version -> new Decision.Promote(situation.view().cluster(), version, first, id, null));
    }

    /// Keeps the term, so that a cluster that reuses the name starts above it.
    void remove(DecisionBuilder draft, Request request) {
        String details = request.asked().by() + " removed the cluster";
        draft.setPolicy(ClusterPolicy.NONE);
        draft.change(
                new ClusterView.Reign(situation.view().term(), null, null, null),
                new Phase.Unregistered(),
                List.of(),
                new DecisionBuilder.Justification(Reason.CLUSTER_REMOVED, details));
        draft.emit(EventDraft.of(EventKind.CLUSTER_REMOVED, details)
                .because(Reason.CLUSTER_REMOVED)
                .forRequest(request.id()));
    }
}
