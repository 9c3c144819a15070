package io.pgbaton.failover.instance;

import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/// Measures how long the oldest unread record of a partition has been known to exist. It compares offsets,
/// because record timestamps come from the broker's clock.
final class ReadLag {

    /// Limits the number of samples during a long overload.
    private static final Duration RESOLUTION = Duration.ofMillis(20);

    private final Deque<Sample> unread = new ArrayDeque<>();
    private Duration lag = Duration.ZERO;

    private record Sample(long end, MonotonicTime at) {}

    void update(long position, long end, MonotonicTime now) {
        while (!unread.isEmpty() && unread.getFirst().end() <= position) {
            unread.removeFirst();
        }
        Sample last = unread.peekLast();
        if (last == null
                ? end > position
                : end > last.end() && now.since(last.at()).compareTo(RESOLUTION) >= 0) {
            unread.add(new Sample(end, now));
        }
        lag = unread.isEmpty() ? Duration.ZERO : now.since(unread.getFirst().at());
    }

    Duration get() {
        return lag;
    }
}
