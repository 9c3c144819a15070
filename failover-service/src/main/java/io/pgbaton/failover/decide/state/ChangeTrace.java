package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.text.Traceparent;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Assigns one trace to each change of primary. The decision that starts the change creates the trace ID, and the
/// views carry it. An instance that takes over, and the agents that follow the new primary, add to the same trace.
record ChangeTrace(ClusterView view) {

    /// Returns the trace context for the next view, whose phase is `next`.
    @Nullable
    String forPhase(Phase next) {
        return isSettled(view.phase()) && !isSettled(next)
                ? Traceparent.of(view.cluster() + "|" + view.reign().systemId() + "|" + view.version())
                        .toString()
                : view.traceparent();
    }

    /// Returns the trace context for the events of a decision, or empty if the primary is not changing. `change` is
    /// null if the decision keeps the view.
    Optional<String> ofEvents(Decision.@Nullable ViewChanged change) {
        ClusterView next = change == null ? view : change.view();
        return isSettled(view.phase()) && isSettled(next.phase())
                ? Optional.empty()
                : Optional.ofNullable(next.traceparent());
    }

    private static boolean isSettled(Phase phase) {
        return phase instanceof Phase.Steady || phase instanceof Phase.Unregistered;
    }
}
