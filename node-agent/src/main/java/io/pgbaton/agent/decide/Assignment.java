package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.id.Term;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A node's mode, and the view that it acts on in that mode (rule N1). The [SlotPlan], the [SettingPlan] and the
/// [StartRight] derive from it.
///
/// @param view an empty view while the decision log is being read, and the stored one if Kafka is unavailable
public record Assignment(NodeMode mode, ClusterView view, NodeId self) {

    /// What the mode depends on, apart from the decision log and the node's state.
    ///
    /// @param offlineView the stored view once Kafka has been unavailable for a while, and otherwise null
    /// @param detached whether the file `detached` exists
    /// @param hasSource whether agent.conf names an external source
    public record Facts(boolean caughtUp, @Nullable ClusterView offlineView, boolean detached, boolean hasSource) {}

    /// `patroniRuns` is consulted only before the agent takes control. Afterward, it must always be able to fence.
    public static Assignment of(DecisionLog log, NodeState state, Facts facts, BooleanSupplier patroniRuns) {
        ClusterView view = facts.caughtUp()
                ? log.view()
                : Objects.requireNonNullElse(
                        facts.offlineView(), ClusterView.empty(log.view().cluster()));
        boolean takingControl = facts.detached() ? view.policy().detached() == null : state.equals(NodeState.NEW);
        // Until the whole log is read, a removal may be followed by a registration.
        boolean certain = facts.caughtUp() || log.view().version() == 0;
        NodeMode mode;
        if (takingControl && patroniRuns.getAsBoolean()) {
            mode = NodeMode.WAITING_FOR_PATRONI;
        } else if (facts.detached()) {
            mode = NodeMode.DETACHED;
        } else if (facts.hasSource() && certain && mayFollowSource(log.view(), state)) {
            mode = NodeMode.EXTERNAL;
        } else if (!facts.caughtUp()) {
            mode = NodeMode.WITHOUT_KAFKA;
        } else {
            mode = view.policy().provisional() == null ? NodeMode.MANAGED : NodeMode.PROVISIONAL;
        }
        return new Assignment(mode, view, log.self());
    }

    /// A node that has been in a term must not return to the old source if the decision log is lost.
    private static boolean mayFollowSource(ClusterView view, NodeState state) {
        return view.primary().isEmpty() && (view.wasRemoved() || !state.term().isAbove(Term.NONE));
    }

    /// Whether the view leaves this data directory to this agent, and not to another cluster or agent (rule D2).
    public boolean covers(@Nullable SystemId system, String installation) {
        SystemId registered = view.primary().isEmpty() ? null : view.reign().systemId();
        return (registered == null || registered.equals(system))
                && view.member(self)
                        .map(member -> member.profile().installation())
                        .orElse(installation)
                        .equals(installation);
    }

    /// Whether the agent manages a cluster that has a primary.
    public boolean hasPrimary() {
        return mode.controlsServer()
                && mode != NodeMode.EXTERNAL
                && view.primary().isPresent();
    }

    /// Whether that primary is not being changed.
    public boolean isSteady() {
        return hasPrimary() && view.phase() instanceof Phase.Steady;
    }
}
