package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Holds the heartbeat values that change constantly on a healthy node: the sequence number, WAL positions, lag and
/// arrival time. They are updated in place to avoid allocation. Not thread-safe.
final class HeartbeatCounters {

    /// Stands for null. A heartbeat that contains this exact value is rejected by [#tryUpdate] and stored in full
    /// instead.
    private static final long NONE = Long.MIN_VALUE;

    private final Heartbeat base;
    private final long timeoutMillis;
    private long receivedSecond;
    private int receivedNano;
    private long sequence;
    private long written;
    private long flushed;
    private long received;
    private long replayed;
    private long lagBytes;
    private long lagMillis;
    private long answeredMillisAgo;
    private boolean updated;

    HeartbeatCounters(Heartbeat base, Instant receivedAt) {
        this.base = base;
        this.timeoutMillis = base.timeoutMillis();
        store(base, receivedAt);
    }

    NodeId node() {
        return base.node();
    }

    /// Updates the values from `next`. Returns false and changes nothing if `next` is not a later heartbeat of the
    /// same agent process, or differs in any other field.
    boolean tryUpdate(Heartbeat next, Instant receivedAt) {
        if (next.beat().sequence() <= sequence
                || !new HeartbeatCounters(next, receivedAt).applyTo(base).equals(next)) {
            return false;
        }
        store(next, receivedAt);
        updated = true;
        return true;
    }

    private void store(Heartbeat heartbeat, Instant receivedAt) {
        Heartbeat.Wal wal = heartbeat.server().wal();
        Heartbeat.Replication replication = heartbeat.server().replication();
        receivedSecond = receivedAt.getEpochSecond();
        receivedNano = receivedAt.getNano();
        sequence = heartbeat.beat().sequence();
        written = wal == null ? NONE : plain(wal.written());
        flushed = wal == null ? NONE : plain(wal.flushed());
        received = wal == null ? NONE : plain(wal.received());
        replayed = wal == null ? NONE : plain(wal.replayed());
        lagBytes = replication == null ? NONE : plain(replication.lagBytes());
        lagMillis = replication == null ? NONE : plain(replication.lagMillis());
        answeredMillisAgo =
                heartbeat.sight() == null ? NONE : plain(heartbeat.sight().answeredMillisAgo());
    }

    /// Equivalent to [MonitoredNode#isReporting] on the result of [#applyTo(MonitoredNode)].
    boolean isFresh(Instant asOf) {
        return asOf.toEpochMilli() - receivedAt().toEpochMilli() <= timeoutMillis;
    }

    private Instant receivedAt() {
        return Instant.ofEpochSecond(receivedSecond, receivedNano);
    }

    /// Returns the node's state with the latest heartbeat values applied.
    MonitoredNode applyTo(MonitoredNode node) {
        return updated
                ? new MonitoredNode(node.node(), node.description(), applyTo(base), receivedAt(), node.described())
                : node;
    }

    private Heartbeat applyTo(Heartbeat rest) {
        Heartbeat.Server server = rest.server();
        Heartbeat.Sight sight = rest.sight();
        return new Heartbeat(
                rest.cluster(),
                rest.node(),
                new Heartbeat.Beat(rest.beat().boot(), sequence, rest.beat().intervalMillis()),
                rest.standing(),
                new Heartbeat.Server(
                        server.state(),
                        server.role(),
                        server.systemId(),
                        server.wal() == null ? null : applyTo(server.wal()),
                        server.replication() == null ? null : applyTo(server.replication()),
                        server.copying(),
                        server.unansweredMillis(),
                        server.progress()),
                sight == null ? null : new Heartbeat.Sight(sight.primary(), number(answeredMillisAgo)));
    }

    private Heartbeat.Wal applyTo(Heartbeat.Wal rest) {
        return new Heartbeat.Wal(
                rest.timeline(),
                position(written),
                position(flushed),
                position(received),
                position(replayed),
                rest.unarchived());
    }

    private Heartbeat.Replication applyTo(Heartbeat.Replication rest) {
        return new Heartbeat.Replication(
                rest.upstream(),
                rest.receiver(),
                number(lagBytes),
                number(lagMillis),
                rest.attached(),
                rest.replayBlockedBy());
    }

    private static long plain(@Nullable Lsn position) {
        return position == null ? NONE : position.bytes();
    }

    private static long plain(@Nullable Long number) {
        return number == null ? NONE : number;
    }

    private static @Nullable Lsn position(long plain) {
        return plain == NONE ? null : new Lsn(plain);
    }

    private static @Nullable Long number(long plain) {
        return plain == NONE ? null : (Long) plain;
    }
}
