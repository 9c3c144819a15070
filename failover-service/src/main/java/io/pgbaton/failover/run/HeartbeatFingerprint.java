package io.pgbaton.failover.run;

import io.pgbaton.contracts.report.Heartbeat;
import org.jspecify.annotations.Nullable;

/// A hash of a node's heartbeat without its sequence number, WAL positions and lag. It need not resist attacks,
/// because a node could only hide a change in its own report.
final class HeartbeatFingerprint {

    /// The odd number nearest to 2^64 divided by the golden ratio.
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private long hash = 1;

    private HeartbeatFingerprint() {}

    static long of(Heartbeat heartbeat) {
        Heartbeat.Standing standing = heartbeat.standing();
        Heartbeat.Server server = heartbeat.server();
        HeartbeatFingerprint result = new HeartbeatFingerprint()
                .text(heartbeat.beat().boot())
                .number(heartbeat.beat().intervalMillis())
                .number(standing.term().value())
                .number(standing.promised().value())
                .number(standing.fenced().value())
                .number(standing.view())
                .text(server.state())
                .text(server.role())
                .text(server.systemId())
                .text(server.copying())
                .text(server.progress())
                .text(server.unansweredMillis())
                .text(heartbeat.sight());
        if (server.wal() != null) {
            result.number(server.wal().timeline().value()).text(server.wal().unarchived());
        }
        Heartbeat.Replication replication = server.replication();
        if (replication != null) {
            result.text(replication.upstream()).text(replication.receiver()).text(replication.replayBlockedBy());
            replication.attached().forEach(result::text);
        }
        return result.hash;
    }

    private HeartbeatFingerprint number(long value) {
        hash = (Long.rotateLeft(hash, 29) ^ value) * MULTIPLIER;
        return this;
    }

    private HeartbeatFingerprint text(@Nullable Object value) {
        return number(value == null ? Long.MIN_VALUE : value.toString().hashCode());
    }
}
