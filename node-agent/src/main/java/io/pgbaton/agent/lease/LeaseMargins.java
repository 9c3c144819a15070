package io.pgbaton.agent.lease;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// How close the lease came to its end in each minute of the last hour.
public record LeaseMargins(List<Minute> minutes) {

    public static final LeaseMargins NONE = new LeaseMargins(List.of());

    private static final long MINUTE_MILLIS = 60_000;
    private static final long WINDOW_MINUTES = 60;

    /// `smallest` is the least time that remained at a renewal, and `close` is whether that was under half of the
    /// lease.
    public record Minute(long number, long smallest, boolean close) {}

    /// Records the renewal of `before`.
    public LeaseMargins renewed(LeaseClock before, long now) {
        long remaining = Math.max(0, before.until() - now);
        long number = now / MINUTE_MILLIS;
        if (!minutes.isEmpty()
                && minutes.getLast().number() == number
                && minutes.getLast().smallest() <= remaining) {
            return this;
        }
        return new LeaseMargins(Stream.concat(
                        recent(now).filter(minute -> minute.number() != number),
                        Stream.of(new Minute(
                                number, remaining, remaining < before.rules().length() / 2)))
                .toList());
    }

    public OptionalLong smallest(long now) {
        return recent(now).mapToLong(Minute::smallest).min();
    }

    public int closeCalls(long now) {
        return (int) recent(now).filter(Minute::close).count();
    }

    private Stream<Minute> recent(long now) {
        return minutes.stream().filter(minute -> now / MINUTE_MILLIS - minute.number() < WINDOW_MINUTES);
    }
}
