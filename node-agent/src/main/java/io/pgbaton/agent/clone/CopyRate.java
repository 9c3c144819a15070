package io.pgbaton.agent.clone;

import io.pgbaton.contracts.report.Copying;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Computes a copy's progress and rate. The rate covers the last few seconds only, so that a stalled copy shows as
/// stalled. `nanos` comes from a monotonic clock.
final class CopyRate {

    private static final long WINDOW_NANOS = 5_000_000_000L;

    private static final Pattern KILOBYTES = Pattern.compile("(\\d+)/(\\d+) kB");

    private final Deque<Sample> samples = new ArrayDeque<>();

    private record Sample(long bytes, long nanos) {}

    /// Parses a `pg_basebackup --progress` line such as `24590/2101234 kB (1%), 0/1 tablespace`. Returns null for
    /// any other line.
    @Nullable
    Copying read(String line, long nanos) {
        Matcher matcher = KILOBYTES.matcher(line);
        return matcher.find()
                ? record(Long.parseLong(matcher.group(1)) * 1024, Long.parseLong(matcher.group(2)) * 1024, nanos)
                : null;
    }

    /// `total` is an initial estimate, which `bytes` may exceed.
    Copying record(long bytes, long total, long nanos) {
        samples.addLast(new Sample(bytes, nanos));
        while (samples.size() > 2 && nanos - samples.getFirst().nanos() > WINDOW_NANOS) {
            samples.removeFirst();
        }
        Sample from = samples.getFirst();
        double seconds = (nanos - from.nanos()) / 1e9;
        long rate = seconds > 0 ? Math.round((bytes - from.bytes()) / seconds) : 0;
        return new Copying(bytes, Math.max(total, bytes), rate);
    }
}
