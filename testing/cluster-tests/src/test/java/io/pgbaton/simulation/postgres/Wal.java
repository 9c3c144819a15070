package io.pgbaton.simulation.postgres;

import org.jspecify.annotations.Nullable;

/// One WAL record and, through `previous`, all records before it. Two servers have the same WAL exactly when they
/// have the same last record, regardless of their timeline numbers.
public final class Wal {

    private final @Nullable Wal previous;
    private final long end;
    private final long timeline;

    private Wal(@Nullable Wal previous, long end, long timeline) {
        this.previous = previous;
        this.end = end;
        this.timeline = timeline;
    }

    public static Wal initial(long end) {
        return new Wal(null, end, 1);
    }

    public Wal write(long bytes, long onTimeline) {
        return new Wal(this, end + bytes, onTimeline);
    }

    public @Nullable Wal previous() {
        return previous;
    }

    public long end() {
        return end;
    }

    public long timeline() {
        return timeline;
    }

    /// Whether this WAL contains everything up to `record`.
    public boolean contains(Wal record) {
        Wal at = this;
        while (at != null && at.end > record.end) {
            at = at.previous;
        }
        return at == record;
    }

    /// Returns this WAL up to the last record that ends at or before `position`.
    public Wal until(long position) {
        Wal at = this;
        while (at.end > position && at.previous != null) {
            at = at.previous;
        }
        return at;
    }

    /// Returns the record after `known`, or null if there is none or the histories have diverged.
    public @Nullable Wal next(Wal known) {
        Wal at = this;
        Wal after = null;
        while (at != null && at != known && at.end > known.end) {
            after = at;
            at = at.previous;
        }
        return at == known ? after : null;
    }

    /// Returns the last record that both histories contain.
    public Wal fork(Wal other) {
        Wal one = this;
        Wal two = other;
        while (one != two) {
            if (one.end >= two.end && one.previous != null) {
                one = one.previous;
            } else if (two.previous != null) {
                two = two.previous;
            } else {
                throw new IllegalStateException("the WAL histories belong to different systems");
            }
        }
        return one;
    }
}
