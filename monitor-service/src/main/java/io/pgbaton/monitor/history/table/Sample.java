package io.pgbaton.monitor.history.table;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A row of `repmgr.samples`: a standby's replication progress at the time of one heartbeat.
public record Sample(ClusterId cluster, NodeId primary, NodeId standby, Instant at, Progress progress) {

    /// WAL positions. `primaryAt` is the primary's last known write position, `standbyAt` is the standby's receive
    /// position, and `applied` is the time of its last replayed commit.
    public record Progress(
            Lsn primaryAt,
            @Nullable Lsn standbyAt,
            @Nullable Lsn replayed,
            @Nullable Instant applied) {

        @Nullable
        public Long replicationLag() {
            return standbyAt == null ? null : (Long) primaryAt.bytesAheadOf(standbyAt);
        }

        @Nullable
        public Long applyLag() {
            return standbyAt == null || replayed == null ? null : (Long) standbyAt.bytesAheadOf(replayed);
        }
    }
}
