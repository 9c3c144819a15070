package io.pgbaton.notifier.delivery;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The delay before each delivery attempt. `jitter` is the maximum random fraction added to a delay, so that
/// retries do not all reach a recovering receiver at once.
public record RetrySchedule(List<Duration> waits, double jitter) {

    /// The three-day schedule of Standard Webhooks, with more early attempts because on-call alerts are urgent.
    public static final RetrySchedule DEFAULT = new RetrySchedule(
            List.of(
                    Duration.ZERO,
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(30),
                    Duration.ofMinutes(2),
                    Duration.ofMinutes(10),
                    Duration.ofMinutes(30),
                    Duration.ofHours(2),
                    Duration.ofHours(5),
                    Duration.ofHours(10),
                    Duration.ofHours(14),
                    Duration.ofHours(20),
                    Duration.ofHours(24)),
            0.1);

    public RetrySchedule {
        waits = List.copyOf(waits);
        if (waits.isEmpty() || waits.stream().anyMatch(Duration::isNegative)) {
            throw new IllegalArgumentException(
                    "The retry schedule must have at least one delay and none may be negative: " + waits);
        }
        if (jitter < 0 || jitter > 1) {
            throw new IllegalArgumentException("Retry jitter " + jitter + " must be between 0 and 1");
        }
    }

    /// What to do after a failed attempt.
    public sealed interface Decision {}

    public record Retry(Duration in) implements Decision {}

    public record GiveUp(String reason) implements Decision {}

    /// A delivery after a failed attempt: the number of attempts, when it was queued, and the delay that the
    /// receiver requested (zero if none).
    public record Failed(int attempts, Instant since, Duration retryAfter) {}

    /// Decides whether to retry. `random` is between 0 (inclusive) and 1 (exclusive).
    public Decision after(Failed failed, Instant now, double random) {
        if (failed.attempts() >= waits.size()) {
            return new GiveUp("gave up after " + failed.attempts() + " attempts");
        }
        Duration age = Duration.between(failed.since(), now);
        // A delivery that was blocked by an open circuit breaker has attempts left, but must still expire.
        if (age.compareTo(maxAge()) > 0) {
            return new GiveUp("gave up after " + age.toMinutes() + " minutes");
        }
        Duration wait = jittered(waits.get(failed.attempts()), random);
        return new Retry(wait.compareTo(failed.retryAfter()) >= 0 ? wait : failed.retryAfter());
    }

    /// Returns how long a delivery is retried at most.
    public Duration maxAge() {
        return jittered(waits.stream().reduce(Duration.ZERO, Duration::plus), 1);
    }

    private Duration jittered(Duration wait, double random) {
        return wait.plusMillis(Math.round(wait.toMillis() * jitter * random));
    }
}
