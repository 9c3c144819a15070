package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.Role;
import java.util.Optional;

/// Why a running standby may be behind its primary by design. PostgreSQL starts no WAL receiver until it has replayed
/// all local WAL, so in any state but `NORMAL` a standby stays on the old timeline for a while after a failover.
public enum ReplayState {
    /// Nothing holds replay back, or the server is not a running standby.
    NORMAL,
    /// `recovery_min_apply_delay` is set, and the agent does not report the standby as detached.
    DELAYED,
    /// An operator called `pg_wal_replay_pause()`.
    PAUSED,
    /// A session, or a setting that is lower than on the primary, blocks replay.
    BLOCKED,
    /// A point-in-time recovery has not reached its target.
    RESTORING,
    /// A point-in-time recovery is paused at its target.
    RESTORED;

    public static ReplayState of(MonitoredNode node) {
        if (!node.serves(Role.STANDBY)) {
            return NORMAL;
        }
        Reason trouble = node.condition().map(NodeDescribed.Condition::trouble).orElse(null);
        if (trouble == Reason.RESTORE_IN_PROGRESS || trouble == Reason.RESTORE_COMPLETE) {
            return trouble == Reason.RESTORE_COMPLETE ? RESTORED : RESTORING;
        }
        Optional<String> blockedBy = node.replication().map(Heartbeat.Replication::replayBlockedBy);
        if (blockedBy.isPresent()) {
            // The agent describes the cause in words.
            return blockedBy.get().contains("pg_wal_replay_pause") ? PAUSED : BLOCKED;
        }
        return node.applyDelayMillis() > 0 && trouble != Reason.STANDBY_DETACHED ? DELAYED : NORMAL;
    }

    /// Whether the server is in a point-in-time recovery, and therefore follows no primary.
    public boolean isRestore() {
        return this == RESTORING || this == RESTORED;
    }
}
