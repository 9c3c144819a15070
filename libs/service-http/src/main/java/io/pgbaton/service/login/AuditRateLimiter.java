package io.pgbaton.service.login;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;

/// Rate-limits repeated audit events: one per key and interval, and a fixed number per interval in total. The
/// oldest keys are evicted.
final class AuditRateLimiter {

    /// Limits an attacker who uses a different source address for each request.
    static final int MAX_EVENTS_PER_INTERVAL = 20;

    private static final int MAX_KEYS = 1_000;

    private final long interval;
    private final Map<String, Period> periods = new LinkedHashMap<>();
    private long intervalStart;
    private int admitted;
    private int suppressedOverall;

    private record Period(long since, int suppressed) {}

    AuditRateLimiter(Duration interval) {
        this.interval = interval.toNanos();
    }

    /// Returns the number of events suppressed since the last admitted one, or empty if this event is suppressed
    /// too. `nanos` is a monotonic timestamp.
    synchronized OptionalInt admit(String key, long nanos) {
        Period before = periods.get(key);
        if (before != null && nanos - before.since() < interval) {
            periods.put(key, new Period(before.since(), before.suppressed() + 1));
            return OptionalInt.empty();
        }
        if (admitted == 0 || nanos - intervalStart >= interval) {
            intervalStart = nanos;
            admitted = 0;
        }
        if (admitted == MAX_EVENTS_PER_INTERVAL) {
            suppressedOverall++;
            return OptionalInt.empty();
        }
        admitted++;
        periods.remove(key);
        periods.put(key, new Period(nanos, 0));
        if (periods.size() > MAX_KEYS) {
            periods.remove(periods.keySet().iterator().next());
        }
        int suppressed = suppressedOverall + (before == null ? 0 : before.suppressed());
        suppressedOverall = 0;
        return OptionalInt.of(suppressed);
    }
}
