package io.pgbaton.monitor.history.series;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.LongStream;

/// A time range from `from` (inclusive) to `to` (exclusive) with one point every `stepSeconds`. Steps align with
/// whole minutes and hours.
public record SeriesSpan(Instant from, Instant to, long stepSeconds) {

    private static final long[] STEPS = {
        1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 14_400, 21_600, 43_200, 86_400, 604_800
    };

    /// Chooses a step that yields at most `points` points, plus one for a partial step.
    public static SeriesSpan of(Instant from, Instant to, int points) {
        double wanted = Math.max(1, Duration.between(from, to).toMillis() / 1_000.0 / points);
        return new SeriesSpan(
                from,
                to,
                LongStream.of(STEPS).filter(step -> step >= wanted).findFirst().orElse(STEPS[STEPS.length - 1]));
    }

    /// Returns the start of the step that contains `from`. The range may be shorter than one step.
    Instant firstStep() {
        return Instant.ofEpochSecond(Math.floorDiv(from.getEpochSecond(), stepSeconds) * stepSeconds);
    }

    /// Returns this range with a step of at least `seconds`.
    SeriesSpan atLeast(long seconds) {
        return stepSeconds >= seconds ? this : new SeriesSpan(from, to, seconds);
    }
}
