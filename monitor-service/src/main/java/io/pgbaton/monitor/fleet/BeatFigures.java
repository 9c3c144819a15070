package io.pgbaton.monitor.fleet;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Heartbeat;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Holds the heartbeat values that change constantly on a healthy node: the sequence number, WAL positions, lag and
/// arrival time. They are updated in place to avoid allocation. Not thread-safe.
final class BeatFigures {

    /// Stands for null. A heartbeat that contains this exact value is rejected by [#take] and stored in full
    /// instead.
    private static final long NONE = Long.MIN_VALUE;

    private final Heartbeat kept;
    private final long patienceMillis;
    private long heardSecond;
    private int heardNano;
    private long sequence;
    private long written;
    private long flushed;
    private long received;
    private long replayed;
    private long lagBytes;
    private long lagMillis;
    private long answeredMillisAgo;
    private boolean moved;

    BeatFigures(Heartbeat kept, Instant heard) {
        this.kept = kept;
        this.patienceMillis = NodePicture.patienceMillis(kept);
        note(kept, heard);
    }

    NodeId node() {
        return kept.node();
    }

    /// Updates the values from `next`. Returns false and changes nothing if `next` is not a later heartbeat of the
    /// same agent process, or differs in any other field.
    boolean take(Heartbeat next, Instant heard) {
        if (next.beat().sequence() <= sequence
                || !new BeatFigures(next, heard).in(kept).equals(next)) {
            return false;
        }
        note(next, heard);
        moved = true;
        return true;
    }

    private void note(Heartbeat said, Instant heard) {
        Heartbeat.Wal wal = said.server().wal();
        Heartbeat.Replication replication = said.server().replication();
        heardSecond = heard.getEpochSecond();
        heardNano = heard.getNano();
        sequence = said.beat().sequence();
        written = wal == null ? NONE : plain(wal.written());
        flushed = wal == null ? NONE : plain(wal.flushed());
        received = wal == null ? NONE : plain(wal.received());
        replayed = wal == null ? NONE : plain(wal.replayed());
        lagBytes = replication == null ? NONE : plain(replication.lagBytes());
        lagMillis = replication == null ? NONE : plain(replication.lagMillis());
        answeredMillisAgo = said.sight() == null ? NONE : plain(said.sight().answeredMillisAgo());
    }

    /// Equivalent to [NodePicture#isFresh] on the result of [#in(NodePicture)].
    boolean isFresh(Instant asOf) {
        return asOf.toEpochMilli() - heard().toEpochMilli() <= patienceMillis;
    }

    private Instant heard() {
        return Instant.ofEpochSecond(heardSecond, heardNano);
    }

    /// Returns the node's state with the latest heartbeat values applied.
    NodePicture in(NodePicture node) {
        return moved ? new NodePicture(node.node(), node.description(), in(kept), heard(), node.described()) : node;
    }

    private Heartbeat in(Heartbeat rest) {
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
                        server.wal() == null ? null : in(server.wal()),
                        server.replication() == null ? null : in(server.replication()),
                        server.copying(),
                        server.unansweredMillis()),
                sight == null ? null : new Heartbeat.Sight(sight.primary(), number(answeredMillisAgo)));
    }

    private Heartbeat.Wal in(Heartbeat.Wal rest) {
        return new Heartbeat.Wal(
                rest.timeline(), position(written), position(flushed), position(received), position(replayed));
    }

    private Heartbeat.Replication in(Heartbeat.Replication rest) {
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
