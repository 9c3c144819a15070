package io.pgbaton.agent.plan;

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
    long LONGEST_HOLD_MILLIS = 30_000;

    /// Pauses clients for the switchover `request`.
    record Hold(RequestId request) implements PoolerPlan {}

    /// Routes clients to `primary`.
    record LetThrough(NodeId primary) implements PoolerPlan {}

    /// Changes nothing, because there is no primary at the moment.
    record Stay() implements PoolerPlan {}

    /// The pauses so far.
    ///
    /// @param held the switchover that clients are paused for, or null
    /// @param heldMillis how long they have been paused
    /// @param over the last switchover whose pause has ended
    record Done(
            @Nullable RequestId held,
            long heldMillis,
            @Nullable RequestId over) {

        boolean isTooLong() {
            return held != null && heldMillis > LONGEST_HOLD_MILLIS;
        }
    }

    static PoolerPlan of(ClusterView view, Done done) {
        Optional<NodeId> primary = view.primary();
        if (primary.isEmpty()) {
            return new Stay();
        }
        PoolerPlan through = new LetThrough(primary.get());
        PoolerPlan asItIs = done.held() == null ? new Stay() : new Hold(done.held());
        return done.isTooLong()
                ? through
                : switch (view.phase()) {
                    // Clients are never paused twice for the same switchover.
                    case Phase.Stopping(Phase.Switchover switchover) ->
                        switchover.request().equals(done.over()) ? through : new Hold(switchover.request());
                    case Phase.Freezing freezing -> freezing.switchover() == null ? through : asItIs;
                    case Phase.Promoting promoting -> promoting.switchover() == null ? new Stay() : asItIs;
                    case Phase.Steady _, Phase.Halted _ -> through;
                    case Phase.Unregistered _ -> new Stay();
                };
    }
}
