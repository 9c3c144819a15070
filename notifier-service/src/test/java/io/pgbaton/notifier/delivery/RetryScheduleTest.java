package io.pgbaton.notifier.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetryScheduleTest {

    private static final Instant START = Instant.parse("2026-11-23T04:00:00Z");
    private static final RetrySchedule THREE =
            new RetrySchedule(List.of(Duration.ZERO, Duration.ofSeconds(5), Duration.ofSeconds(30)), 0.2);

    private static RetrySchedule.Decision after(int attempts, Duration age, Duration retryAfter, double random) {
        return THREE.after(new RetrySchedule.Failed(attempts, START, retryAfter), START.plus(age), random);
    }

    @Test
    void increasesDelayAfterEachFailure() {
        assertThat(after(1, Duration.ZERO, Duration.ZERO, 0)).isEqualTo(new RetrySchedule.Retry(Duration.ofSeconds(5)));
        assertThat(after(2, Duration.ofSeconds(5), Duration.ZERO, 0))
                .isEqualTo(new RetrySchedule.Retry(Duration.ofSeconds(30)));
    }

    @Test
    void givesUpAfterLastAttempt() {
        assertThat(after(3, Duration.ofSeconds(35), Duration.ZERO, 0))
                .isEqualTo(new RetrySchedule.GiveUp("gave up after 3 attempts"));
    }

    @Test
    void addsJitter() {
        assertThat(after(1, Duration.ZERO, Duration.ZERO, 0.5))
                .isEqualTo(new RetrySchedule.Retry(Duration.ofMillis(5500)));
    }

    @Test
    void honorsLongerRetryAfter() {
        assertThat(after(1, Duration.ZERO, Duration.ofMinutes(2), 0))
                .isEqualTo(new RetrySchedule.Retry(Duration.ofMinutes(2)));
        assertThat(after(1, Duration.ZERO, Duration.ofSeconds(1), 0))
                .isEqualTo(new RetrySchedule.Retry(Duration.ofSeconds(5)));
    }

    @Test
    void givesUpAfterMaximumAge() {
        assertThat(after(1, Duration.ofMinutes(5), Duration.ZERO, 0)).isInstanceOf(RetrySchedule.GiveUp.class);
    }

    @Test
    void rejectsInvalidSchedule() {
        assertThatThrownBy(() -> new RetrySchedule(List.of(), 0)).hasMessageContaining("at least one delay");
        assertThatThrownBy(() -> new RetrySchedule(List.of(Duration.ZERO), 2)).hasMessageContaining("between 0 and 1");
    }
}
