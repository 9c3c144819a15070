package io.pgbaton.fleet.client;

import java.util.List;
import java.util.Optional;

/// The interval between two consecutive acknowledged writes.
public record WriteGap(AcknowledgedRow before, AcknowledgedRow after) {

    public long millis() {
        return (after.atNanos() - before.atNanos()) / 1_000_000;
    }

    /// Returns the longest gap that overlaps the interval from `fromNanos` to `toNanos`, or the first of several
    /// equal ones. `log` must be in order of acknowledgment. Returns empty if no gap overlaps the interval.
    public static Optional<WriteGap> longest(List<AcknowledgedRow> log, long fromNanos, long toNanos) {
        WriteGap longest = null;
        for (int index = 1; index < log.size(); index++) {
            WriteGap gap = new WriteGap(log.get(index - 1), log.get(index));
            // Compare differences, because nanoTime may wrap around.
            boolean overlaps = gap.after.atNanos() - fromNanos > 0 && toNanos - gap.before.atNanos() > 0;
            if (overlaps && (longest == null || gap.nanos() > longest.nanos())) {
                longest = gap;
            }
        }
        return Optional.ofNullable(longest);
    }

    private long nanos() {
        return after.atNanos() - before.atNanos();
    }
}
