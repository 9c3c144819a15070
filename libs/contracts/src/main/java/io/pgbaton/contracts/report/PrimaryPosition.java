package io.pgbaton.contracts.report;

import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.id.Timeline;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The end of a primary's WAL, as its agent published it under `term`. Voters and the decision log keep it, so that the
/// lag of a standby is still known when the primary and the failover service fail together (rule F5b).
public record PrimaryPosition(Term term, Timeline timeline, Lsn written) {

    /// The precision of the stored copies: a smaller advance is not written to disk or to the decision log.
    public static final long PRECISION_BYTES = 256 * 1024;

    /// The position in a heartbeat of a writable primary; empty for any other heartbeat.
    public static Optional<PrimaryPosition> of(Heartbeat heartbeat) {
        Heartbeat.Wal wal = heartbeat.server().wal();
        return heartbeat.servesAs(Role.PRIMARY) && wal != null && wal.written() != null
                ? Optional.of(new PrimaryPosition(heartbeat.standing().term(), wal.timeline(), wal.written()))
                : Optional.empty();
    }

    /// The position that a standby has replayed, which its primary must have written. Empty for any other heartbeat.
    public static Optional<PrimaryPosition> replayedIn(Heartbeat heartbeat) {
        Heartbeat.Wal wal = heartbeat.server().wal();
        return heartbeat.servesAs(Role.STANDBY) && wal != null && wal.replayed() != null
                ? Optional.of(new PrimaryPosition(heartbeat.standing().term(), wal.timeline(), wal.replayed()))
                : Optional.empty();
    }

    /// Whether WAL that ends at `end` on the timeline `on` has not reached this position.
    public boolean isBeyond(Timeline on, Lsn end) {
        return timeline.equals(on) ? written.compareTo(end) > 0 : timeline.compareTo(on) > 0;
    }

    /// This position, unless `other` is from a newer term or further in the same term.
    public PrimaryPosition orLater(@Nullable PrimaryPosition other) {
        boolean later = other != null
                && (other.term.isAbove(term) || (other.term.equals(term) && other.written.compareTo(written) > 0));
        return other != null && later ? other : this;
    }

    /// Whether this position is worth storing in place of `stored`.
    public boolean supersedes(@Nullable PrimaryPosition stored) {
        return stored == null
                || term.isAbove(stored.term)
                || (term.equals(stored.term) && written.bytesAheadOf(stored.written) >= PRECISION_BYTES);
    }

    /// Whether a node must store this position, given the one it has `stored` and the end of its `own` WAL. One
    /// position per term is enough while the node keeps up, because its own WAL shows how far the primary got.
    public boolean needsStoring(@Nullable PrimaryPosition stored, Heartbeat.@Nullable Wal own) {
        Lsn flushed = own == null || !own.timeline().equals(timeline) ? null : own.flushed();
        boolean keepsUp = flushed != null && written.bytesAheadOf(flushed) < PRECISION_BYTES;
        return supersedes(stored) && !(keepsUp && stored != null && stored.term.equals(term));
    }
}
