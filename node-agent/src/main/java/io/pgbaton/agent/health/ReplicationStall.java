package io.pgbaton.agent.health;

import io.pgbaton.contracts.report.Heartbeat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Tracks whether a lagging standby is making progress. `wal` is its position when it last advanced, and `since` is
/// that time in monotonic milliseconds. Waiting for `recovery_min_apply_delay` is not a stall.
record ReplicationStall(Heartbeat.@Nullable Wal wal, long since) {

    /// Longer than a healthy disk needs to replay a checkpoint and reach the next commit.
    static final long TIMEOUT_MILLIS = 30_000;

    static final ReplicationStall NONE = new ReplicationStall(null, 0);

    ReplicationStall update(Observation observation, long nowMillis) {
        ServerStatus status = observation.status();
        if (status == null || observation.isDelayed()) {
            return NONE;
        }
        if (status.receiver().replayBlockedBy() != null) {
            // Only replay counts as progress: the standby may still receive WAL, or may have no receiver.
            return wal != null && Objects.equals(wal.replayed(), status.wal().replayed())
                    ? this
                    : new ReplicationStall(status.wal(), nowMillis);
        }
        Long lag = status.receiver().lagBytes();
        if (!observation.streams() || lag == null || lag == 0) {
            return NONE;
        }
        return status.wal().equals(wal) ? this : new ReplicationStall(status.wal(), nowMillis);
    }

    boolean isStalled(long nowMillis) {
        return wal != null && nowMillis - since >= TIMEOUT_MILLIS;
    }
}
