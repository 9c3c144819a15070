package io.pgbaton.failover.evidence;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The agent processes that have reported under one node ID. A restart introduces a new boot ID once. If an earlier
/// boot ID returns, two agents are using the same node ID.
record BootHistory(
        @Nullable String current,
        List<String> former,
        int returns,
        @Nullable MonotonicTime lastReturn,
        @Nullable MonotonicTime changed) {

    /// Records from a killed agent may still arrive, but only for as long as its producer retried.
    private static final Duration LATE_RECORD_WINDOW = Duration.ofSeconds(2);

    /// Long enough for two agents at the slowest heartbeat interval to be seen alternating.
    private static final Duration ALTERNATION_WINDOW = Duration.ofSeconds(10);

    private static final int MAX_FORMER_BOOTS = 4;

    static final BootHistory NONE = new BootHistory(null, List.of(), 0, null, null);

    BootHistory with(String boot, MonotonicTime now) {
        if (boot.equals(current)) {
            return this;
        }
        if (current == null) {
            return new BootHistory(boot, former, 0, null, now);
        }
        List<String> previous = new ArrayList<>(former);
        boolean returned = previous.remove(boot);
        previous.add(current);
        if (previous.size() > MAX_FORMER_BOOTS) {
            previous.removeFirst();
        }
        List<String> kept = List.copyOf(previous);
        return returned
                ? new BootHistory(boot, kept, recent(now) ? returns + 1 : 1, now, now)
                : new BootHistory(boot, kept, returns, lastReturn, now);
    }

    /// Whether a record from `boot` is a late one from a process that has just been replaced.
    boolean isLate(String boot, MonotonicTime now) {
        return former.contains(boot)
                && returns == 0
                && changed != null
                && now.since(changed).compareTo(LATE_RECORD_WINDOW) < 0;
    }

    /// Whether the current process has been reporting for at least `duration`.
    boolean hasLasted(Duration duration, MonotonicTime now) {
        return changed != null && now.since(changed).compareTo(duration) >= 0;
    }

    /// One return may be a late record. A second return within seconds indicates two agents.
    boolean isAlternating(MonotonicTime now) {
        return returns >= 2 && recent(now);
    }

    private boolean recent(MonotonicTime now) {
        return lastReturn != null && now.since(lastReturn).compareTo(ALTERNATION_WINDOW) < 0;
    }
}
