package io.pgbaton.agent.decide;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides from the view what the local PgBouncer should do: pause clients during a switchover, and otherwise route
/// them to the primary.
public sealed interface PoolerPlan {

    /// Longer than any successful switchover. Beyond this, an error is better for clients than more waiting.
    long MAX_PAUSE_MILLIS = 30_000;

    /// Pauses clients for the switchover `request`.
    record PauseClients(RequestId request) implements PoolerPlan {}

    /// Routes clients to `primary`.
    record RouteTo(NodeId primary) implements PoolerPlan {}

    /// Resets the pools for `candidate` while it is being promoted, and refuses clients until then.
    record PrepareRoute(NodeId candidate) implements PoolerPlan {}

    /// Ends a pause and keeps the route, because there is no primary to route clients to.
    record ResumeClients() implements PoolerPlan {}

    /// Changes nothing, because there is no primary at the moment.
    record Unchanged() implements PoolerPlan {}

    /// The pauses so far.
    ///
    /// @param held the switchover that clients are paused for, or null
    /// @param heldMillis how long they may have been paused. A previous agent process may have paused them, so
    ///     this can be positive without `held`.
    /// @param lastResumed the last switchover whose pause has ended
    record History(
            @Nullable RequestId held,
            long heldMillis,
            @Nullable RequestId lastResumed) {

        boolean isPauseExpired() {
            return heldMillis > MAX_PAUSE_MILLIS;
        }
    }

    /// Whether clients will probably be waiting for the next commands to PgBouncer.
    static boolean isChangingPrimary(ClusterView view) {
        return view.phase() instanceof Phase.Stopping
                || view.phase() instanceof Phase.Freezing
                || view.phase() instanceof Phase.Promoting;
    }

    /// The former primary's lease has ended in that case, so no client can write through the old route.
    private static boolean replacesFailedPrimary(ClusterView view, Phase.Promoting promoting) {
        return promoting.switchover() == null && promoting.former() != null && !view.isPrimary(promoting.former());
    }

    static PoolerPlan of(ClusterView view, History history) {
        if (view.policy().detached() != null) {
            return new Unchanged();
        }
        Optional<NodeId> primary = view.primary();
        if (primary.isEmpty() || view.wasRemoved()) {
            return view.wasRemoved() || history.isPauseExpired() ? new ResumeClients() : new Unchanged();
        }
        PoolerPlan route = new RouteTo(primary.get());
        PoolerPlan unchanged = history.held() == null ? new Unchanged() : new PauseClients(history.held());
        return history.isPauseExpired()
                ? route
                : switch (view.phase()) {
                    // Clients are never paused twice for the same switchover.
                    case Phase.Stopping(Phase.Switchover switchover) ->
                        switchover.request().equals(history.lastResumed())
                                ? route
                                : new PauseClients(switchover.request());
                    case Phase.Freezing freezing -> freezing.switchover() == null ? route : unchanged;
                    case Phase.Promoting promoting
                    when history.held() == null && replacesFailedPrimary(view, promoting) ->
                        new PrepareRoute(primary.get());
                    case Phase.Promoting promoting -> promoting.switchover() == null ? new Unchanged() : unchanged;
                    case Phase.Steady _, Phase.Halted _ -> route;
                    case Phase.Unregistered _ -> new Unchanged();
                };
    }
}
