package io.pgbaton.failover.run;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.failover.decide.state.ClusterState;
import io.pgbaton.failover.evidence.ClusterEvidence;
import io.pgbaton.failover.evidence.LastHeartbeat;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.evidence.NodeCondition;
import io.pgbaton.failover.evidence.NodeEvidence;
import io.pgbaton.failover.evidence.WriteHistory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Holds a cluster's latest heartbeats that differ from their predecessors only in sequence number, WAL
/// positions and lag (rule O8). They overwrite one array, because rebuilding the [ClusterState] of a large
/// fleet costs dozens of cache misses for each heartbeat. Not thread-safe.
final class RepeatedHeartbeats {

    /// Below the gap that counts as a Kafka stall, so that the heartbeat that ends a stall is applied in full.
    private static final long MAX_GAP_NANOS = Duration.ofMillis(1_500).toNanos();

    // the columns of one node's row
    private static final int NODE = 0;
    private static final int FINGERPRINT = 1;
    private static final int READ_AT = 2;
    private static final int SEQUENCE = 3;
    private static final int PUNCTUAL = 4;
    private static final int WRITTEN = 5;
    private static final int FLUSHED = 6;
    private static final int RECEIVED = 7;
    private static final int REPLAYED = 8;
    private static final int LAG_BYTES = 9;
    private static final int LAG_MILLIS = 10;
    private static final int COLUMNS = 11;

    /// Stands for null. No server reaches this position or lag.
    private static final long NONE = Long.MIN_VALUE;

    private long[] rows = new long[3 * COLUMNS];
    private int end;
    private boolean pending;

    /// Stores `heartbeat` if it repeats the node's previous one, and returns whether it did.
    boolean absorb(Heartbeat heartbeat, MonotonicTime now) {
        int row = rowOf(heartbeat.node());
        Heartbeat.Wal wal = heartbeat.server().wal();
        Heartbeat.Replication replication = heartbeat.server().replication();
        if (row == end || wal == null || replication == null) {
            return false;
        }
        long gap = now.nanos() - rows[row + READ_AT];
        long sequence = heartbeat.beat().sequence();
        if (gap >= MAX_GAP_NANOS
                || sequence <= rows[row + SEQUENCE]
                || HeartbeatFingerprint.of(heartbeat) != rows[row + FINGERPRINT]) {
            return false;
        }
        boolean onTime = WriteHistory.isOnTime(
                sequence - rows[row + SEQUENCE],
                gap / 1_000_000,
                heartbeat.beat().intervalMillis());
        rows[row + PUNCTUAL] = onTime ? rows[row + PUNCTUAL] + 1 : 0;
        rows[row + READ_AT] = now.nanos();
        rows[row + SEQUENCE] = sequence;
        rows[row + WRITTEN] = plain(wal.written());
        rows[row + FLUSHED] = plain(wal.flushed());
        rows[row + RECEIVED] = plain(wal.received());
        rows[row + REPLAYED] = plain(wal.replayed());
        rows[row + LAG_BYTES] = plain(replication.lagBytes());
        rows[row + LAG_MILLIS] = plain(replication.lagMillis());
        pending = true;
        return true;
    }

    /// Starts to absorb the repetitions of a heartbeat that has just been applied to `node`.
    void track(NodeEvidence node, Heartbeat heartbeat, MonotonicTime now) {
        LastHeartbeat last = node.latest();
        if (last == null
                || !last.heartbeat().beat().equals(heartbeat.beat())
                || needsSendTime(last)
                || node.isDuplicate(now)) {
            clear();
            return;
        }
        int row = rowOf(node.node());
        end = Math.max(end, row + COLUMNS);
        rows = end > rows.length ? Arrays.copyOf(rows, end) : rows;
        rows[row + NODE] = node.node().value();
        rows[row + FINGERPRINT] = HeartbeatFingerprint.of(last.heartbeat());
        rows[row + READ_AT] = last.at().nanos();
        rows[row + SEQUENCE] = last.heartbeat().beat().sequence();
        rows[row + PUNCTUAL] = last.writes().punctual();
    }

    /// The first estimate of a primary's send time needs two consecutive heartbeats. Without it, a failover reports
    /// no outage duration.
    private static boolean needsSendTime(LastHeartbeat last) {
        return last.condition() == NodeCondition.WRITABLE && last.writes().sent() == null;
    }

    /// Discards the stored heartbeats, and makes the next one of every node take full effect.
    void clear() {
        end = 0;
    }

    /// Returns when the most overdue member last reported, if all are on schedule.
    Optional<MonotonicTime> oldestIfAllReport(List<ClusterView.Member> members, MonotonicTime now) {
        long age = 0;
        for (ClusterView.Member member : members) {
            int row = rowOf(member.node());
            age = Math.max(age, row == end ? MAX_GAP_NANOS : now.nanos() - rows[row + READ_AT]);
        }
        return age < MAX_GAP_NANOS ? Optional.of(new MonotonicTime(now.nanos() - age)) : Optional.empty();
    }

    ClusterState drainInto(ClusterState state) {
        ClusterState current = applyTo(state);
        pending = false;
        return current;
    }

    ClusterState applyTo(ClusterState state) {
        if (!pending) {
            return state;
        }
        ClusterEvidence evidence = state.evidence();
        for (int row = 0; row < end; row += COLUMNS) {
            Heartbeat base =
                    evidence.of(new NodeId((int) rows[row + NODE])).heartbeat().orElseThrow();
            if (rows[row + SEQUENCE] > base.beat().sequence()) {
                evidence = evidence.withRepeated(
                        latest(base, row), rows[row + PUNCTUAL], new MonotonicTime(rows[row + READ_AT]));
            }
        }
        return state.with(evidence);
    }

    private Heartbeat latest(Heartbeat base, int row) {
        Heartbeat.Server server = base.server();
        Heartbeat.Wal wal = Objects.requireNonNull(server.wal());
        Heartbeat.Replication replication = Objects.requireNonNull(server.replication());
        return new Heartbeat(
                base.cluster(),
                base.node(),
                new Heartbeat.Beat(
                        base.beat().boot(), rows[row + SEQUENCE], base.beat().intervalMillis()),
                base.standing(),
                new Heartbeat.Server(
                        server.state(),
                        server.role(),
                        server.systemId(),
                        new Heartbeat.Wal(
                                wal.timeline(),
                                lsn(row + WRITTEN),
                                lsn(row + FLUSHED),
                                lsn(row + RECEIVED),
                                lsn(row + REPLAYED),
                                wal.unarchived()),
                        new Heartbeat.Replication(
                                replication.upstream(),
                                replication.receiver(),
                                number(row + LAG_BYTES),
                                number(row + LAG_MILLIS),
                                replication.attached(),
                                replication.replayBlockedBy()),
                        server.copying(),
                        server.unansweredMillis(),
                        server.progress()),
                base.sight());
    }

    private int rowOf(NodeId node) {
        int row = 0;
        while (row < end && rows[row + NODE] != node.value()) {
            row += COLUMNS;
        }
        return row;
    }

    private static long plain(@Nullable Lsn position) {
        return position == null ? NONE : position.bytes();
    }

    private static long plain(@Nullable Long number) {
        return number == null ? NONE : number;
    }

    private @Nullable Lsn lsn(int cell) {
        return rows[cell] == NONE ? null : new Lsn(rows[cell]);
    }

    private @Nullable Long number(int cell) {
        return rows[cell] == NONE ? null : Long.valueOf(rows[cell]);
    }
}
