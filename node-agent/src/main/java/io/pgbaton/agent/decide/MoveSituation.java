package io.pgbaton.agent.decide;

import io.pgbaton.agent.lease.LeaseClock;
import io.pgbaton.agent.lease.NodeState;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import org.jspecify.annotations.Nullable;

/// A snapshot of all inputs that decide the next move.
///
/// @param stopping whether the guard has been asked to stop (rule F13)
public record MoveSituation(
        NodeMode mode,
        DecisionLog log,
        NodeState state,
        Lease lease,
        Server server,
        AgentHistory history,
        boolean stopping) {

    /// The lease, and the time of the snapshot on the lease's clock. `granted` is whether a grant that this node
    /// gave is still active.
    public record Lease(LeaseClock clock, long now, boolean granted) {

        boolean isValid() {
            return clock.isValid(now);
        }

        boolean fenceDue() {
            return clock.fenceDue(now);
        }
    }

    /// The server as last observed.
    ///
    /// @param role the role that the server reported, or its last role while it is down
    /// @param upstream the replication state. `attached` means that the WAL receiver is streaming. `detachedMillis`
    ///   is how long it has not been streaming or, for a starting server, how long recovery has waited for missing
    ///   WAL.
    /// @param responsive whether the running server accepts the agent's connections. If not, only the configured
    ///   upstream is known.
    /// @param restoring whether it is in a deliberate point-in-time recovery (rule C1)
    public record Server(
            ServerState state,
            @Nullable Role role,
            @Nullable SystemId systemId,
            Upstream upstream,
            boolean responsive,
            boolean restoring) {

        boolean is(Role expected) {
            return role == expected;
        }
    }

    public record Upstream(@Nullable NodeId node, boolean attached, long detachedMillis) {
        public static final Upstream NONE = new Upstream(null, false, 0);
    }

    /// What the agent remembers.
    ///
    /// @param caughtUp whether it has read the decision log to its end once (rule R1)
    /// @param rebuildIncomplete whether a rewind or clone was interrupted
    /// @param answeredFreezes the number of freezes it had read when it last responded
    /// @param cloneAllowed whether it may clone automatically
    /// @param fencedMillisAgo the time since it last fenced a term, or `Long.MAX_VALUE` if it never has
    /// @param cloned the last clone request that it completed
    /// @param installation its installation ID (rule D2)
    /// @param offlineView its stored view once Kafka has been unavailable for a while, and otherwise null
    public record AgentHistory(
            boolean caughtUp,
            boolean rebuildIncomplete,
            long answeredFreezes,
            boolean cloneAllowed,
            long fencedMillisAgo,
            @Nullable RequestId cloned,
            @Nullable String installation,
            @Nullable ClusterView offlineView) {}
}
