package io.pgbaton.failover.decide.request;

import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.report.AgentReport;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.decide.candidate.FreezeAnswers;
import io.pgbaton.failover.decide.state.DecisionBuilder;
import io.pgbaton.failover.decide.state.EventDraft;
import io.pgbaton.failover.decide.state.LeaseStatus;
import io.pgbaton.failover.decide.state.Milestone;
import io.pgbaton.failover.decide.state.Situation;
import io.pgbaton.failover.evidence.NodeCondition;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Hands a running cluster back to its administrator, and takes it over again (rule C3). The primary of a detached
/// cluster has no lease, so no election may open.
public record DetachRequests(Situation situation) {

    public static final String IS_DETACHED = "the cluster is detached; run `pgbaton cluster attach` first";

    private static final Duration PENDING_TIMEOUT = Duration.ofSeconds(30);

    private ClusterPolicy policy() {
        return situation.view().policy();
    }

    boolean allows(Request.Wish wish) {
        ClusterPolicy.Detached detached = policy().detached();
        return detached == null
                || wish instanceof Request.AttachCluster
                || wish instanceof Request.RepeatView
                || wish instanceof Request.ControlOperation
                || (wish instanceof Request.RemoveCluster && detached.pending() == null);
    }

    Feasibility checkDetach() {
        return situation
                .operations()
                .conflict(situation.view())
                .or(() -> servers()
                        .filter(node -> situation.isReporting(node)
                                && situation.of(node).agent().isEmpty())
                        .findFirst()
                        .map(node -> "the agent of " + situation.name(node)
                                + " does not support detaching; upgrade it first"))
                .map(Feasibility::refused)
                .orElse(
                        Feasibility.possible(
                                "stop automatic failover and fencing",
                                "let " + situation.primaryName() + " run and restart as a primary without a lease",
                                "leave PostgreSQL running when an agent stops",
                                "after a reboot, start the primary read-only until the agents of all other servers respond or you run `pg_ctl promote`"));
    }

    void detach(DecisionBuilder draft, Request request) {
        draft.clear(Milestone.of(Milestone.Kind.DETACH_PENDING));
        store(
                draft,
                policy().withDetached(new ClusterPolicy.Detached(request.asked().by(), request.id())),
                Reason.CLUSTER_DETACHED);
    }

    /// Decides for a detached cluster. The standbys are released only after the primary, which may fail first.
    public void decide(DecisionBuilder draft) {
        ClusterPolicy.Detached detached = Objects.requireNonNull(policy().detached());
        RequestId pending = detached.pending();
        if (pending != null && situation.lease() instanceof LeaseStatus.Released) {
            store(draft, policy().withDetached(null), Reason.CLUSTER_ATTACHED);
            draft.emit(
                    EventDraft.of(EventKind.REQUEST_FAILED, "The cluster was not detached, because its primary failed")
                            .failed()
                            .because(Reason.PRIMARY_RELEASED)
                            .forRequest(pending));
        } else if (pending != null
                && situation
                        .of(situation.primary())
                        .agent()
                        .filter(AgentReport::detached)
                        .isPresent()) {
            store(
                    draft,
                    policy().withDetached(new ClusterPolicy.Detached(detached.by(), null)),
                    Reason.CLUSTER_DETACHED);
            draft.emit(EventDraft.of(EventKind.CLUSTER_DETACHED, detached.by() + " detached the cluster")
                    .because(Reason.CLUSTER_DETACHED)
                    .forRequest(pending));
        } else if (pending != null && draft.hasWaited(Milestone.Kind.DETACH_PENDING, PENDING_TIMEOUT)) {
            resumeManagement(draft);
            draft.emit(EventDraft.of(
                            EventKind.REQUEST_FAILED,
                            "The cluster was not detached, because the agent of " + situation.primaryName()
                                    + " did not confirm within " + PENDING_TIMEOUT.toSeconds()
                                    + " s. Automatic failover resumes when that agent responds. If its host is lost,"
                                    + " run `pgbaton cluster accept-loss --unreachable-stopped`")
                    .failed()
                    .because(Reason.PRIMARY_SILENT)
                    .forRequest(pending));
        } else {
            RequestDispatcher.process(situation, draft);
        }
    }

    /// The administrator may have promoted any server in the meantime.
    Feasibility checkAttach(Request.AttachCluster wish) {
        if (policy().detached() == null) {
            return Feasibility.refused("the cluster is not detached");
        }
        if (isPending()) {
            return Feasibility.possible("withdraw the request to detach the cluster");
        }
        List<NodeId> unknown =
                servers().filter(node -> !situation.isReporting(node)).toList();
        if (!unknown.isEmpty() && !Boolean.TRUE.equals(wish.unreachableStopped())) {
            return Feasibility.notYet("no recent heartbeat from " + names(unknown)
                    + "; start the agents, or make sure that those servers are stopped and use --unreachable-stopped");
        }
        List<NodeId> writable = writable();
        if (writable.size() != 1) {
            return Feasibility.notYet(
                    writable.isEmpty()
                            ? "no server accepts writes; start the primary, or promote a standby with pg_ctl promote"
                            : names(writable) + " accept writes; stop all but one");
        }
        NodeId primary = writable.getFirst();
        return isUnchanged(primary)
                ? Feasibility.possible("give " + situation.name(primary) + " a lease, and resume automatic failover")
                : new LifecycleRequests(situation).checkServer(primary);
    }

    void attach(DecisionBuilder draft, Request request) {
        NodeId primary = isPending() ? situation.primary() : writable().getFirst();
        EventDraft event = EventDraft.of(
                        EventKind.CLUSTER_ATTACHED, request.asked().by() + " attached the cluster")
                .because(Reason.CLUSTER_ATTACHED);
        if (isPending() || isUnchanged(primary)) {
            resumeManagement(draft);
            draft.emit(event.forRequest(request.id()));
        } else {
            new LifecycleRequests(situation).register(draft, request, primary);
            draft.emit(event);
        }
    }

    /// Until the primary has acknowledged this view, it may be running without a lease, like a standalone one (rule
    /// L9).
    private void resumeManagement(DecisionBuilder draft) {
        ClusterPolicy.Lease terms = policy().leaseTerms();
        store(
                draft,
                policy().withDetached(null)
                        .with(new ClusterPolicy.Lease(
                                terms.graceMillis(), terms.witnesses(), true, terms.acknowledged())),
                Reason.CLUSTER_ATTACHED);
    }

    private boolean isPending() {
        return Optional.ofNullable(policy().detached())
                .map(ClusterPolicy.Detached::pending)
                .isPresent();
    }

    private boolean isUnchanged(NodeId primary) {
        return situation.view().isPrimary(primary)
                && situation.lease() instanceof LeaseStatus.Running
                && FreezeAnswers.isOfThisSystem(situation, primary)
                && situation
                        .evidence()
                        .lastWal(primary)
                        .filter(wal ->
                                wal.timeline().equals(situation.view().reign().timeline()))
                        .isPresent();
    }

    private void store(DecisionBuilder draft, ClusterPolicy next, Reason reason) {
        draft.setPolicy(next);
        draft.phase(situation.view().phase(), new DecisionBuilder.Justification(reason, reason.meaning()));
    }

    private List<NodeId> writable() {
        return servers()
                .filter(node ->
                        situation.isReporting(node) && situation.of(node).is(NodeCondition.WRITABLE))
                .toList();
    }

    private Stream<NodeId> servers() {
        return situation.view().servers().stream().map(ClusterView.Member::node);
    }

    private String names(List<NodeId> nodes) {
        return nodes.stream().map(situation::name).collect(Collectors.joining(", "));
    }
}
