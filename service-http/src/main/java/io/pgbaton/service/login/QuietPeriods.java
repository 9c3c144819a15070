package io.pgbaton.service.login;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;

/// Rate-limits repeated audit events: one per key and interval, and a fixed number per interval in total. The
/// oldest keys are evicted.
final class QuietPeriods {

    /// Limits an attacker who uses a different source address for each request.
    static final int MOST_TOLD = 20;

    private static final int MOST = 1_000;

    private final long length;
    private final Map<String, Period> periods = new LinkedHashMap<>();
    private long began;
    private int told;
    private int untold;

    private record Period(long since, int silenced) {}

    QuietPeriods(Duration length) {
        this.length = length.toNanos();
    }

    /// Returns the number of events suppressed since the last admitted one, or empty if this event is suppressed
    /// too. `nanos` is a monotonic timestamp.
    synchronized OptionalInt admit(String who, long nanos) {
        Period before = periods.get(who);
        if (before != null && nanos - before.since() < length) {
            periods.put(who, new Period(before.since(), before.silenced() + 1));
            return OptionalInt.empty();
        }
        if (told == 0 || nanos - began >= length) {
            began = nanos;
            told = 0;
        }
        if (told == MOST_TOLD) {
            untold++;
            return OptionalInt.empty();
        }
        told++;
        periods.remove(who);
        periods.put(who, new Period(nanos, 0));
        if (periods.size() > MOST) {
            periods.remove(periods.keySet().iterator().next());
        }
        int silenced = untold + (before == null ? 0 : before.silenced());
        untold = 0;
        return OptionalInt.of(silenced);
    }
}
