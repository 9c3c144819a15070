package io.pgbaton.failover.evidence;

import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.Heartbeat;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Tracks when a node last accepted writes, on this service's clock. It is used for reports only.
///
/// A heartbeat carries no time, and Kafka may deliver it seconds late. Its send time `sent` is therefore estimated
/// from its sequence number: one interval after the previous heartbeat, and never after it was read. `sent` is null
/// until the heartbeats of an agent process are known not to be a backlog. `punctual` counts consecutive heartbeats
/// that arrived one interval apart. `last` is the latest evidence of writes; `earlier` is from the term before.
public record WriteHistory(
        MonotonicTime read,
        @Nullable MonotonicTime sent,
        int punctual,
        @Nullable Writable last,
        @Nullable Writable earlier) {

    /// After this many punctual heartbeats, Kafka has no backlog and the estimate is reset to the read time.
    private static final int RESET_AFTER = 2;

    /// Limits for the numbers in a heartbeat, so that their product cannot overflow.
    private static final long MAX_MILLIS = 3_600_000;

    private static final long MAX_SKIPPED = 100_000;

    /// The server was a running primary under `term` at the time `at`.
    public record Writable(Term term, MonotonicTime at) {}

    static WriteHistory first(MonotonicTime now) {
        return new WriteHistory(now, null, 0, null, null);
    }

    /// Whether a heartbeat directly follows the previous one, and was read about one interval after it.
    public static boolean isOnTime(long beats, long gapMillis, long intervalMillis) {
        return beats == 1 && Math.abs(gapMillis - intervalMillis) <= intervalMillis / 4;
    }

    /// Applies the last of several heartbeats, of which the final `onTime` were punctual.
    WriteHistory repeated(Heartbeat previous, Heartbeat next, long onTime, MonotonicTime now) {
        return onTime >= RESET_AFTER ? sentAt(now, next, now, RESET_AFTER) : then(previous, next, now);
    }

    WriteHistory then(Heartbeat previous, Heartbeat next, MonotonicTime now) {
        if (!previous.beat().boot().equals(next.beat().boot())) {
            return new WriteHistory(now, null, 0, last, earlier);
        }
        long beats = Math.clamp(next.beat().sequence() - previous.beat().sequence(), 0, MAX_SKIPPED);
        long interval = Math.clamp(previous.beat().intervalMillis(), 0, MAX_MILLIS);
        long gap = now.since(read).toMillis();
        int streak = isOnTime(beats, gap, interval) ? Math.min(punctual + 1, RESET_AFTER) : 0;
        if (sent == null) {
            // a backlog is read in one burst
            boolean live = beats == 1 && gap >= interval / 10 && gap <= 2 * interval;
            return live ? sentAt(now, next, now, streak) : new WriteHistory(now, null, 0, last, earlier);
        }
        MonotonicTime due = sent.plus(Duration.ofMillis(beats * interval));
        return sentAt(streak == RESET_AFTER || due.compareTo(now) > 0 ? now : due, next, now, streak);
    }

    private WriteHistory sentAt(MonotonicTime time, Heartbeat heartbeat, MonotonicTime now, int streak) {
        if (NodeCondition.of(heartbeat) != NodeCondition.WRITABLE) {
            return new WriteHistory(now, time, streak, last, earlier);
        }
        Writable seen = new Writable(heartbeat.standing().term(), LastHeartbeat.answeredAt(heartbeat, time));
        if (last == null || !last.term().equals(seen.term())) {
            return new WriteHistory(now, time, streak, seen, last);
        }
        return new WriteHistory(now, time, streak, seen.at().compareTo(last.at()) > 0 ? seen : last, earlier);
    }

    /// The last time at which the node is known to have accepted writes under a term below `term`.
    public Optional<MonotonicTime> lastWritableBefore(Term term) {
        Writable found = last != null && term.isAbove(last.term()) ? last : earlier;
        return found != null && term.isAbove(found.term()) ? Optional.of(found.at()) : Optional.empty();
    }
}
