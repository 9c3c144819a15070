package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.FreezeAnswer;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.Marker;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.report.ViewOffer;
import io.pgbaton.failover.evidence.ClusterEvidence;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.evidence.NodeEvidence;
import io.pgbaton.failover.evidence.SecondAgent;
import io.pgbaton.failover.evidence.StoredViews;

/// All inputs to a decision about one cluster: the current view, the lease history from the decision log, the
/// nodes' reports and the service's memory.
public record ClusterState(
        ClusterView view, LeaseHistory leaseHistory, ClusterEvidence evidence, ServiceMemory memory) {

    public static ClusterState unknown(ClusterId cluster, MonotonicTime now) {
        return new ClusterState(
                ClusterView.empty(cluster), LeaseHistory.UNKNOWN, ClusterEvidence.none(now), ServiceMemory.none(now));
    }

    public ClusterState after(FailoverEvent event, MonotonicTime now) {
        return switch (event) {
            case FailoverEvent.ReportRead(var report) -> reported(report, now);
            case FailoverEvent.PositionRead(var heartbeat) ->
                isValid(heartbeat)
                        ? new ClusterState(view, leaseHistory, evidence.withEarlierPosition(heartbeat), memory)
                        : this;
            case FailoverEvent.RequestRead(var request) -> withMemory(memory.withRequest(request, now));
            case FailoverEvent.RequestAnswered(var request) -> withMemory(memory.with(MemoryUpdate.settling(request)));
            case FailoverEvent.DecisionRead(Decision.ViewChanged change) ->
                isValid(change) ? entered(change, now) : this;
            case FailoverEvent.DecisionRead(Decision.Claim claim) -> claimed(claim, now);
            case FailoverEvent.DecisionRead _ -> this;
            case FailoverEvent.CaughtUp _ ->
                new ClusterState(view, leaseHistory, evidence.renewed(now), memory.phaseEntered(now));
            case FailoverEvent.Ticked _ -> this;
        };
    }

    /// A heartbeat from the primary includes the view version that it has adopted (rule M1).
    private ClusterState reported(Report report, MonotonicTime now) {
        if (report instanceof ViewOffer offer && view.version() > 0) {
            return with(evidence.with(evidence.storedViews().withProvisional(offer, view)));
        }
        if (!isValid(report)) {
            return new ClusterState(view, leaseHistory, evidence.withSecondAgent(report, now), memory);
        }
        boolean adopts = report instanceof Heartbeat heartbeat
                && view.isPrimary(heartbeat.node())
                && !evidence.of(heartbeat.node()).isDuplicate(now);
        LeaseHistory known =
                adopts ? leaseHistory.adopted(((Heartbeat) report).standing().view()) : leaseHistory;
        return new ClusterState(view, known, evidence.with(report, now), memory);
    }

    /// Whether the sender is the registered agent of its node (rule D2).
    private boolean isValid(Report report) {
        return switch (report) {
            case Heartbeat heartbeat ->
                view.admits(heartbeat.node(), heartbeat.beat().boot());
            case NodeDescribed described -> view.admits(described.node(), described.boot());
            case FreezeAnswer _, Marker _, ViewOffer _ -> true;
        };
    }

    private ClusterState claimed(Decision.Claim claim, MonotonicTime now) {
        ClusterEvidence known = view.isPrimary(claim.node()) ? evidence.claimed(claim.node(), now) : evidence;
        return new ClusterState(view, leaseHistory.claimed(claim, view), known, memory);
    }

    public ClusterState with(ClusterEvidence next) {
        return new ClusterState(view, leaseHistory, next, memory);
    }

    private ClusterState withMemory(ServiceMemory next) {
        return new ClusterState(view, leaseHistory, evidence, next);
    }

    /// Adds a view from before the service reopened the decision log, as a candidate for a restore (rule O6).
    public ClusterState recalling(ClusterView earlier) {
        return new ClusterState(
                view, leaseHistory, evidence.with(evidence.storedViews().recalling(earlier)), memory);
    }

    public ClusterState stored(MemoryUpdate update) {
        return update.equals(MemoryUpdate.NONE) ? this : withMemory(memory.with(update));
    }

    public ClusterState barrierSent(NodeId silent, Marker marker, MonotonicTime now) {
        return new ClusterState(view, leaseHistory, evidence.barrierSent(silent, marker, now), memory);
    }

    /// The first view in log order wins (rule O4). If the start of the decision log has expired, any version can be
    /// the first. The agents apply the same check, and the service must ignore whatever they ignore.
    private boolean isValid(Decision.ViewChanged change) {
        boolean next = change.view().version() == change.basedOn() + 1
                && change.view().cluster().equals(view.cluster())
                && change.view().term().isAtLeast(view.term());
        return next && (view.version() == 0 || change.basedOn() == view.version());
    }

    /// Adopts the last report of each second agent that becomes the registered agent under `next`.
    private ClusterEvidence withReplacedAgents(ClusterView next, MonotonicTime now) {
        ClusterEvidence known = evidence;
        for (ClusterView.Member member : next.members()) {
            SecondAgent secondAgent = evidence.of(member.node()).secondAgent();
            Heartbeat last = secondAgent == null ? null : secondAgent.heartbeat();
            boolean changes = last != null
                    && !view.admits(member.node(), last.beat().boot())
                    && next.admits(member.node(), last.beat().boot());
            known = changes ? known.replaced(member.node(), now) : known;
        }
        return known;
    }

    /// Without a view, the first agent to report for a node is accepted. Discards its reports if `first` registers
    /// another agent, whose lease it could otherwise appear to release (rules D2, O6).
    private ClusterEvidence withoutUnregisteredAgents(ClusterView first, MonotonicTime now) {
        ClusterEvidence known = evidence.withPositionsAdmittedBy(first);
        for (NodeEvidence node : evidence.nodes()) {
            NodeDescribed described = node.description();
            boolean unregistered = (described != null && !first.admits(node.node(), described.boot()))
                    || node.heartbeat()
                            .filter(last ->
                                    !first.admits(node.node(), last.beat().boot()))
                            .isPresent();
            known = unregistered ? known.discarding(node.node(), now) : known;
        }
        return known;
    }

    private ClusterState entered(Decision.ViewChanged change, MonotonicTime now) {
        ClusterEvidence known = view.version() == 0
                ? withoutUnregisteredAgents(change.view(), now)
                : withReplacedAgents(change.view(), now);
        if (change.reason() == Reason.RESUMED_BY_PEERS || change.reason() == Reason.EMERGENCY_PROMOTION) {
            // its lease began without a claim (rule T3)
            known = known.claimed(change.view().primary().orElseThrow(), now);
        }
        Phase next = change.view().phase();
        ServiceMemory carried = next.equals(view.phase()) ? memory : memory.phaseEntered(now);
        boolean opened = next instanceof Phase.Freezing && !(view.phase() instanceof Phase.Freezing);
        return new ClusterState(
                change.view(),
                leaseHistory.entered(view, change.view(), change.reason()),
                known.with(StoredViews.NONE),
                opened ? carried.marked(Milestone.of(Milestone.Kind.FROZEN), now) : carried);
    }
}
