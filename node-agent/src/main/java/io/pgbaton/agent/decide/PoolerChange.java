package io.pgbaton.agent.decide;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Phase;
import io.pgbaton.contracts.id.NodeId;
import org.jspecify.annotations.Nullable;

/// What has happened to the server that PgBouncer's connections lead to.
public enum PoolerChange {
    /// The server is still the primary.
    NONE,
    /// The server shut down cleanly while the clients were paused, so no dead connection is left.
    SWITCHOVER,
    /// Another node is the primary. Connections to the former primary may be dead.
    MOVED,
    /// The server failed and was promoted again. Connections from before the failure may be dead.
    RESTARTED;

    /// Classifies the change to `primary`.
    ///
    /// @param routed the node that PgBouncer was last routed to, or null if that is unknown
    /// @param promotion the promotion that this agent process has seen since then, or null
    /// @param paused whether the agent has paused the clients for a switchover
    public static PoolerChange of(
            NodeId primary, @Nullable NodeId routed, Phase.@Nullable Promoting promotion, boolean paused) {
        boolean moved = routed != null && !routed.equals(primary);
        if (promotion == null || promotion.former() == null || isReaffirmation(promotion)) {
            return moved ? MOVED : NONE;
        }
        boolean clean = promotion.cause() == Reason.SWITCHOVER_REQUESTED;
        if (clean && paused) {
            return SWITCHOVER;
        }
        if (moved || !primary.equals(promotion.former())) {
            return MOVED;
        }
        return clean ? NONE : RESTARTED;
    }

    /// Whether the primary only receives a new term and keeps running (rule F10).
    public static boolean isReaffirmation(Phase.Promoting promotion) {
        return promotion.cause() == Reason.PRIMARY_CAME_BACK;
    }
}
