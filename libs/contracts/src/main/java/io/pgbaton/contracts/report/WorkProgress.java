package io.pgbaton.contracts.report;

import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;

/// The progress of long-running work on a node.
///
/// @param activity an [Activity#key]; newer agents may send other keys
/// @param totalBytes an estimate, or zero if the amount of work is unknown
/// @param bytesPerSecond the recent rate
/// @param idleMillis the time since the work last advanced
public record WorkProgress(String activity, long doneBytes, long totalBytes, long bytesPerSecond, long idleMillis) {
    private static final Duration STALLED_AFTER = Duration.ofSeconds(30);

    /// The kinds of work.
    public enum Activity {
        REPLAY("replaying WAL"),
        WAL_SCAN("reading local WAL"),
        WAL_TAIL("copying WAL from the old primary"),
        CHECKPOINT("writing a checkpoint"),
        REWIND("rewinding"),
        CLONE("cloning");

        private final String words;

        Activity(String words) {
            this.words = words;
        }

        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static WorkProgress of(Copying clone) {
        return new WorkProgress(
                Activity.CLONE.key(), clone.copiedBytes(), clone.totalBytes(), clone.bytesPerSecond(), 0);
    }

    public boolean is(Activity expected) {
        return expected.key().equals(activity);
    }

    public boolean advancedWithin(Duration period) {
        return idleMillis < period.toMillis();
    }

    /// Returns a text such as `replaying WAL, 43 %, about 2 min left`.
    public String describe() {
        String text = Stream.of(Activity.values())
                .filter(this::is)
                .map(known -> known.words)
                .findAny()
                .orElse("working");
        if (totalBytes > 0) {
            text += ", " + Math.clamp((long) (100.0 * doneBytes / totalBytes), 0, 99) + " %";
        }
        if (!advancedWithin(STALLED_AFTER)) {
            return text + ", no progress for " + rounded(idleMillis / 1000);
        }
        return bytesPerSecond > 0 && totalBytes > doneBytes
                ? text + ", about " + rounded(Math.ceilDiv(totalBytes - doneBytes, bytesPerSecond)) + " left"
                : text;
    }

    private static String rounded(long seconds) {
        if (seconds < 120) {
            return seconds + " s";
        }
        return seconds < 7200 ? Math.round(seconds / 60.0) + " min" : Math.round(seconds / 3600.0) + " h";
    }
}
