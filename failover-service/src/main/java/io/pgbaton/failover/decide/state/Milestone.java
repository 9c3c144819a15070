package io.pgbaton.failover.decide.state;

import io.pgbaton.contracts.id.NodeId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Identifies a point in time that the service remembers for a cluster or, if `node` is set, for one of its nodes.
/// `value` distinguishes milestones of one kind, and is empty for most.
public record Milestone(Kind kind, @Nullable NodeId node, String value) {

    private static final Set<Kind> COMMANDS =
            Set.of(Kind.FREEZE_SENT, Kind.FENCE_SENT, Kind.PROMOTE_SENT, Kind.FOLLOW_SENT, Kind.REJOIN_SENT);

    public enum Kind {
        /// The latest possible start of an outage: when the primary's last heartbeat before the election was
        /// read, or when the poolers were asked to pause.
        SUSPECTED(true),
        /// This instance started the current switchover.
        SWITCHOVER_STARTED(true),
        /// Another instance started the switchover, so the start of the outage is unknown.
        OUTAGE_START_UNKNOWN(true),
        OPENED(true),
        FROZEN(true),
        /// The first standby's promise was read.
        ANSWERED(true),
        DECIDED(true),
        /// A standby was reported as down.
        DOWN(true),
        MISMATCHED(true),
        DUPLICATED(true),
        DUPLICATE_NAME(true),
        FREEZE_SENT(false),
        FENCE_SENT(false),
        PROMOTE_SENT(false),
        /// The work that the current phase waits for was last seen to make progress.
        WORK_ADVANCED(false),
        FOLLOW_SENT(false),
        REJOIN_SENT(false),
        START_REPORTED(true),
        /// An obstacle was reported since the election opened.
        OUTAGE_REPORTED(true),
        /// A lost primary was chosen again for being alone on its timeline.
        ALONE_CHOSEN(true),
        /// The promotion of a node failed, and no primary has been promoted since.
        PROMOTION_FAILED(true),
        /// A node has failed twice, so every candidate has had its turn.
        CANDIDATES_EXHAUSTED(true),
        FIRST_PROMISE(false),
        /// A node that has not responded to the election is reading or replaying its WAL.
        RECOVERING(false),
        /// That node stopped reporting progress.
        RECOVERY_ENDED(false),

        UNREACHABLE_REPORTED(false),
        REFUSAL_REPORTED(false),
        /// The obstacle in the milestone's value was first seen, or was reported.
        OBSTACLE_SEEN(false),
        OBSTACLE_REPORTED(false),
        TIMEOUT_REPORTED(false),
        /// The current view was rewritten.
        VIEW_REWRITTEN(false),
        /// A promise ended the primary's peer route; its grace period is counted from here.
        PEER_ROUTE_ENDED(false),
        /// The first view offer was read for a cluster without a view.
        OFFER_RECEIVED(false),
        /// The operation that this cluster coordinates was first seen in preparation.
        OPERATION_PREPARING(true),
        /// The cluster's task started to wait for its current condition.
        TASK_WAITING(true),
        /// The current step started to wait for a standby with a replay backlog.
        TASK_CATCHING_UP(true),
        /// The primary has adopted a view with a changed lease.
        LEASE_CHANGE_ADOPTED(false),
        INSPECTION_SENT(false),
        /// A request to detach the cluster was first seen waiting for the primary.
        DETACH_PENDING(false),
        RESTART_SENT(true);

        private final boolean persistent;

        Kind(boolean persistent) {
            this.persistent = persistent;
        }
    }

    public static Milestone of(Kind kind) {
        return new Milestone(kind, null, "");
    }

    public static Milestone of(Kind kind, NodeId node) {
        return new Milestone(kind, node, "");
    }

    /// Whether the milestone starts the interval after which a command is repeated.
    boolean isCommand() {
        return COMMANDS.contains(kind);
    }

    /// Whether the milestone is kept when the phase changes.
    boolean isPersistent() {
        return kind.persistent;
    }
}
