package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.decision.StandingOrders;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.operation.ClusterParameters;
import io.pgbaton.contracts.operation.ManagedState;
import io.pgbaton.contracts.policy.PolicyOverrides;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.contracts.text.NodeTags;
import io.pgbaton.failover.decide.membership.SynchronousSet;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.LeaseTermsUpdate;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.decide.state.SwitchoverEvents;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
        return checkAgent(id)
                .or(this::checkOtherManager)
                .or(() -> checkExternalSource(id))
                .orElseGet(() -> checkServer(id));
    }

    Feasibility checkAdopt(Request.AdoptPrimary wish) {
        Feasibility registration = checkRegister(wish.node());
        if (!(registration instanceof Feasibility.Possible)) {
            return registration;
        }
        NodeEvidence node = situation.of(wish.node());
        String name = situation.name(wish.node());
        long lease = new PolicyOverrides(wish.policy(), null).leaseMillis(Long.MAX_VALUE);
        if (node.agent().filter(agent -> lease >= 3 * agent.heartbeatMillis()).isEmpty()) {
            return Feasibility.refused("the lease must be at least three times the heartbeat_interval of " + name);
        }
        int minimum = situation
                .defaults()
                .options()
                .synchronous()
                .of(situation.view().cluster())
                .with(inheritedBy(wish.node()).overrides().changed(wish.policy(), List.of()))
                .minimum();
        long available = situation.evidence().nodes().stream()
                .filter(other -> !other.node().equals(wish.node()) && situation.isReporting(other.node()))
                .flatMap(other -> other.described().stream())
                .filter(profile -> profile.kind() == NodeProfile.Kind.SERVER
                        && profile.election().priority() > 0
                        && new NodeTags(profile.tags()).mayBeSynchronous())
                .count();
        if (available < minimum) {
            return Feasibility.notYet("too few electable standbys for strict synchronous replication: " + available
                    + " of " + minimum + "; start their agents, with a priority above 0 and without the tag nosync");
        }
        return node.is(NodeCondition.WRITABLE)
                ? Feasibility.possible("adopt " + name + " as the first primary", "set the policy " + wish.policy())
                : Feasibility.notYet(name + " does not accept writes");
    }

    Optional<Feasibility> checkOtherManager() {
        return situation.evidence().nodes().stream()
                .filter(node -> situation.isReporting(node.node()))
                .flatMap(node -> node
                        .agent()
                        .map(AgentReport::otherManager)
                        .map(manager -> manager + " is running on " + situation.name(node.node())
                                + "; pause it and stop it first")
                        .stream())
                .findFirst()
                .map(Feasibility::notYet);
    }

    /// A standby cluster is promoted only after its source has stopped, and only on a node with all its WAL.
    private Optional<Feasibility> checkExternalSource(NodeId id) {
        List<NodeEvidence> nodes = situation.evidence().nodes().stream()
                .filter(node -> situation.isReporting(node.node())
                        && node.agent().map(AgentReport::standbyCluster).isPresent())
                .toList();
        for (NodeEvidence node : nodes) {
            String name = situation.name(node.node());
            if (node.is(NodeCondition.STREAMING)
                    && node.agent().orElseThrow().standbyCluster() == AgentReport.StandbyClusterRole.LEADER) {
                return Optional.of(new Feasibility.NotYet(
                        Reason.PRIMARY_MAY_BE_RUNNING,
                        name + " is streaming from external_primary; stop that server first"));
            }
            if (walEnd(node) > walEnd(situation.of(id))) {
                return Optional.of(
                        Feasibility.notYet(name + " has more WAL than " + situation.name(id) + "; register that node"));
            }
        }
        return Optional.empty();
    }

    private static long walEnd(NodeEvidence node) {
        return node.lastHeartbeat().map(LastHeartbeat::wal).stream()
                .flatMap(wal -> Stream.concat(Stream.ofNullable(wal.received()), Stream.ofNullable(wal.replayed())))
                .mapToLong(Lsn::bytes)
                .max()
                .orElse(0);
    }

    Feasibility checkServer(NodeId id) {
        String name = situation.name(id);
        return switch (situation.of(id).lastHeartbeat().orElseThrow().condition()) {
            case WRITABLE -> plan(id, List.of("adopt " + name + ", which is already writable, as the first primary"));
            case STREAMING, DETACHED -> plan(id, List.of("promote " + name + " as the first primary"));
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
        return checkAgent(id)
                .or(() -> checkStopped(wish.confirmsStopped()))
                .or(() -> checkCannotResume(wish.confirmsStopped())
                        .filter(_ -> !situation.view().isPrimary(id)))
                .orElseGet(() -> checkReplaced(id));
    }

    private Feasibility checkReplaced(NodeId id) {
        String name = situation.name(id);
        if (!isReplaced(id)) {
            return Feasibility.notYet("the cluster already has a primary, " + situation.primaryName() + ", and " + name
                    + " has neither reached a recovery target nor a new system identifier");
        }
        List<String> steps = new ArrayList<>();
        if (hasNewSystemId(id)) {
            steps.add("change the cluster's system identifier to "
                    + situation.of(id).systemId().orElseThrow());
            steps.add("promote " + name + " under term " + situation.nextTerm());
            steps.add("the standbys must be cloned again");
        } else {
            steps.add("promote " + name + " at its recovery target under term " + situation.nextTerm());
            steps.add("rewind or clone the standbys, which discards all later transactions");
        }
        return plan(id, steps);
    }

    private Feasibility plan(NodeId id, List<String> registration) {
        List<String> steps = new ArrayList<>(registration);
        Set<String> managed = situation.managed().parameters().values().keySet();
        if (!managed.isEmpty()) {
            steps.add((inheritedBy(id).parameters().values().isEmpty()
                            ? "warning: the new data keeps its own values of these parameters, which are no longer managed: "
                            : "keep managing these parameters, and revert local changes to them: ")
                    + String.join(", ", managed));
        }
        if (SynchronousSet.isStrict(situation)) {
            steps.add("warning: in strict synchronous mode, commits block until enough standbys are streaming");
        } else if (isSynchronous()) {
            steps.add("warning: commits do not wait for a synchronous standby until one is streaming");
        }
        return new Feasibility.Possible(steps);
    }

    /// A managed `archive_command` would make another database system write to the old archive. After a removal,
    /// another system is a new cluster that only reuses the name.
    private ManagedState inheritedBy(NodeId id) {
        ManagedState managed = situation.managed();
        if (situation.view().wasRemoved()
                && !Objects.equals(
                        managed.removedSystem(), situation.of(id).systemId().orElse(null))) {
            return ManagedState.NONE.with(managed.task(), managed.control());
        }
        return hasNewSystemId(id) ? managed.withParameters(ClusterParameters.NONE) : managed.withRemovedSystem(null);
    }

    private boolean isSynchronous() {
        return situation
                .view()
                .policy()
                .commitsWaitFor()
                .filter(set -> set.required() > 0)
                .isPresent();
    }

    Feasibility checkRemove(Request.RemoveCluster wish) {
        if (!isRegistered()) {
            return Feasibility.refused("the cluster is not registered");
        }
        return checkStopped(wish.confirmsStopped())
                .or(() -> checkCannotResume(wish.confirmsStopped()))
                .filter(_ -> situation.view().policy().detached() == null)
                .orElse(
                        Feasibility.possible(
                                "unregister all nodes and remove the cluster from the fleet",
                                "delete its labels, node tags and upstream choices",
                                "keep its data directories, events and history",
                                "keep its managed parameters, client access, policy and sites for a registration of the same data"));
    }

    private boolean isRegistered() {
        return !(situation.view().phase() instanceof Phase.Unregistered);
    }

    /// A description can be older than the last heartbeat, so the heartbeat must show a server in recovery too.
    private boolean isReplaced(NodeId id) {
        NodeEvidence node = situation.of(id);
        return hasNewSystemId(id)
                || (node.is(NodeCondition.DETACHED) && node.trouble().equals(Optional.of(Reason.RESTORE_COMPLETE)));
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
        if (situation.view().member(id).isEmpty() && node.isContested(situation.moment())) {
            return Optional.of(new Feasibility.NotYet(
                    Reason.DUPLICATE_NODE, "two agents use node ID " + id + "; stop one of them"));
        }
        return node.trouble()
                .filter(Reason.RESTORE_IN_PROGRESS::equals)
                .map(_ -> Feasibility.notYet(situation.name(id) + " has not reached its recovery target yet"
                        + Optional.ofNullable(node.description())
                                .map(NodeDescribed::condition)
                                .map(NodeDescribed.Condition::details)
                                .map(details -> ": " + details)
                                .orElse("")));
    }

    /// No election follows, so no promise ends the peer route. The lease must have been released, or the operator
    /// must vouch for a silent primary.
    Optional<Feasibility> checkStopped(boolean confirmed) {
        LeaseStatus lease = situation.lease();
        if (lease.hasCertainlyEnded()) {
            return Optional.empty();
        }
        String primary = situation.primaryName();
        if (confirmed && lease.hasEnded()) {
            return streamingStandby()
                    .map(standby -> new Feasibility.NotYet(
                            Reason.PRIMARY_MAY_BE_RUNNING,
                            "primary " + primary + " is not stopped: " + situation.name(standby)
                                    + " is streaming from it"));
        }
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

    /// A primary that knows no other server needs no consent to resume after its release (rule T1).
    Optional<Feasibility> checkCannotResume(boolean confirmed) {
        NodeId primary = situation.primary();
        return situation
                .of(primary)
                .agent()
                .filter(agent -> !agent.stopping() && (!confirmed || situation.isReporting(primary)))
                .filter(agent -> agent.storedMembers().stream()
                        .noneMatch(node -> !node.equals(primary) && situation.isServer(node)))
                .map(
                        _ -> new Feasibility.NotYet(
                                Reason.PRIMARY_MAY_BE_RUNNING,
                                "primary " + situation.primaryName()
                                        + " can resume without any other node; stop its agent, or add --unreachable-stopped if it is already stopped"));
    }

    private Optional<NodeId> streamingStandby() {
        return situation.view().members().stream()
                .map(ClusterView.Member::node)
                .filter(node ->
                        situation.isReporting(node) && situation.of(node).is(NodeCondition.STREAMING))
                .filter(node -> situation
                        .of(node)
                        .lastHeartbeat()
                        .flatMap(LastHeartbeat::upstream)
                        .equals(situation.view().primary()))
                .findFirst();
    }

    /// Starts a term above every promised one, with `id` as the only member. The other nodes join as new standbys,
    /// so none can be elected before it streams from this primary.
    void register(DecisionBuilder draft, Request request, NodeId id) {
        register(draft, request, id, inheritedBy(id), new SynchronousSet(situation, draft).atRegistration(id));
    }

    /// Without a set in the view, commits keep waiting for the standbys that the previous manager chose (rule C4).
    void adopt(DecisionBuilder draft, Request request, Request.AdoptPrimary wish) {
        ManagedState managed = inheritedBy(wish.node());
        register(
                draft, request, wish.node(), managed.with(managed.overrides().changed(wish.policy(), List.of())), null);
    }

    private void register(
            DecisionBuilder draft,
            Request request,
            NodeId id,
            ManagedState managed,
            ClusterPolicy.@Nullable Synchronous set) {
        NodeEvidence node = situation.of(id);
        Term first = situation.nextTerm();
        List<ClusterView.Opened> opened =
                hasNewSystemId(id) ? List.of() : situation.view().reign().opened();
        ClusterPolicy policy = situation.view().policy();

        failOpenRequest(draft, Reason.PRIMARY_REGISTERED);
        draft.setPolicy(new ClusterPolicy(
                        policy.pause(),
                        set,
                        null,
                        policy.standingOrders().register(id).start(id))
                .with(managed)
                .with(situation.defaults().published())
                .with(LeaseTermsUpdate.atRegistration(situation.rules())));
        draft.change(
                new ClusterView.Reign(first, id, node.systemId().orElse(null), null, opened, null),
                new Phase.Promoting(null, Reason.PRIMARY_REGISTERED, new Phase.Switchover(request.id(), id)),
                List.of(new ClusterView.Member(id, node.described().orElseThrow(), true, null)),
                new DecisionBuilder.Justification(
                        Reason.PRIMARY_REGISTERED, request.asked().by() + " registered " + situation.name(id)));
        draft.mark(Milestone.of(Milestone.Kind.PROMOTE_SENT));
        draft.command(version -> new Decision.Promote(situation.view().cluster(), version, first, id, null));
    }

    /// The data directories still name the synchronous standbys, and only an empty set clears that setting.
    private ClusterPolicy.@Nullable Synchronous emptiedSet() {
        return situation
                .view()
                .policy()
                .commitsWaitFor()
                .map(_ -> new ClusterPolicy.Synchronous(0, List.of()))
                .orElse(null);
    }

    /// Fails the request that the open election would have completed.
    private void failOpenRequest(DecisionBuilder draft, Reason reason) {
        if (situation.view().phase() instanceof Phase.Freezing freezing) {
            SwitchoverEvents.fail(draft, freezing.switchover(), reason);
        }
    }

    /// The new term voids all pending commands. The view keeps what the nodes' state directories still refer to:
    /// the timelines (rule R4), and the stopped nodes, so that an operator can start them.
    void remove(DecisionBuilder draft, Request request) {
        String details = request.asked().by() + " removed the cluster";
        failOpenRequest(draft, Reason.CLUSTER_REMOVED);
        situation.orders().plannedSwitchover().ifPresent(plan -> PlannedSwitchover.emitFailure(draft, plan, details));
        draft.setPolicy(ClusterPolicy.NONE
                .with(emptiedSet())
                .with(situation
                        .managed()
                        .withRemovedSystem(situation.view().reign().systemId()))
                .with(new StandingOrders(List.of(), situation.orders().resting(), List.of(), null, Map.of())));
        List<ClusterView.Opened> opened = situation.view().reign().opened();
        draft.change(
                new ClusterView.Reign(situation.nextTerm(), null, null, null, opened, null),
                new Phase.Unregistered(),
                List.of(),
                new DecisionBuilder.Justification(Reason.CLUSTER_REMOVED, details));
        draft.emit(EventDraft.of(EventKind.CLUSTER_REMOVED, details)
                .because(Reason.CLUSTER_REMOVED)
                .forRequest(request.id()));
    }
}
