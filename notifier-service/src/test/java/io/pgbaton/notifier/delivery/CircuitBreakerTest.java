package io.pgbaton.notifier.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final CircuitBreaker.Rules RULES =
            new CircuitBreaker.Rules(3, Duration.ofSeconds(10), Duration.ofSeconds(30));

    private static CircuitBreaker failed(CircuitBreaker breaker, int times, Instant at) {
        CircuitBreaker after = breaker;
        for (int i = 0; i < times; i++) {
            after = after.failed(RULES, at);
        }
        return after;
    }

    @Test
    void opensAfterConsecutiveFailures() {
        assertThat(failed(CircuitBreaker.closed(), 2, NOW).allowedConcurrency(4, NOW))
                .isEqualTo(4);
        assertThat(failed(CircuitBreaker.closed(), 3, NOW).allowedConcurrency(4, NOW))
                .isZero();
    }

    @Test
    void successResetsFailureCount() {
        CircuitBreaker breaker = failed(failed(CircuitBreaker.closed(), 2, NOW).succeeded(), 2, NOW);

        assertThat(breaker.isOpen(NOW)).isFalse();
    }

    @Test
    void allowsOneProbeAfterPause() {
        CircuitBreaker open = failed(CircuitBreaker.closed(), 3, NOW);

        assertThat(open.allowedConcurrency(4, NOW.plusSeconds(9))).isZero();
        assertThat(open.allowedConcurrency(4, NOW.plusSeconds(10))).isEqualTo(1);
        assertThat(open.succeeded().allowedConcurrency(4, NOW)).isEqualTo(4);
    }

    @Test
    void failedProbeDoublesPauseUpToMaximum() {
        CircuitBreaker open = failed(CircuitBreaker.closed(), 3, NOW);
        Instant probe = NOW.plusSeconds(10);

        CircuitBreaker again = open.failed(RULES, probe);
        assertThat(again).isEqualTo(new CircuitBreaker.Open(probe.plusSeconds(20), Duration.ofSeconds(20)));

        Instant next = probe.plusSeconds(20);
        assertThat(again.failed(RULES, next))
                .isEqualTo(new CircuitBreaker.Open(next.plusSeconds(30), Duration.ofSeconds(30)));
    }

    @Test
    void lateFailuresDoNotExtendPause() {
        CircuitBreaker open = failed(CircuitBreaker.closed(), 3, NOW);

        assertThat(open.failed(RULES, NOW.plusSeconds(1))).isEqualTo(open);
    }

    @Test
    void staysOpenForRequestedPause() {
        CircuitBreaker paused = CircuitBreaker.closed().openFor(Duration.ofMinutes(1), NOW);

        assertThat(paused.isOpen(NOW.plusSeconds(59))).isTrue();
        assertThat(paused.isOpen(NOW.plusSeconds(60))).isFalse();
    }
}
