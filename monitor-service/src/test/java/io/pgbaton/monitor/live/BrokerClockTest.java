package io.pgbaton.monitor.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class BrokerClockTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");

    private final BrokerClock clock = new BrokerClock();

    @Test
    void slowBrokerClockDoesNotAgeHeartbeats() {
        clock.toLocalTime(NOW.minusSeconds(30), NOW);

        assertThat(clock.toLocalTime(NOW.minusSeconds(29), NOW.plusSeconds(1))).isEqualTo(NOW.plusSeconds(1));
    }

    @Test
    void fastBrokerClockDoesNotProduceFutureTimes() {
        assertThat(clock.toLocalTime(NOW.plusSeconds(3600), NOW)).isEqualTo(NOW);
    }

    @Test
    void backlogKeepsItsAgeAfterFreshRecord() {
        clock.toLocalTime(NOW.minusMillis(5), NOW);

        assertThat(clock.toLocalTime(NOW.minusSeconds(12), NOW))
                .isEqualTo(NOW.minusSeconds(12).plusMillis(5));
    }

    @Test
    void adaptsToClockCorrectionWithinTwoMinutes() {
        clock.toLocalTime(NOW, NOW);
        for (int i = 1; i <= 130; i++) {
            Instant now = NOW.plusSeconds(i);
            clock.toLocalTime(now.minus(Duration.ofHours(1)), now);
        }

        Instant now = NOW.plusSeconds(131);
        assertThat(clock.toLocalTime(now.minus(Duration.ofHours(1)), now)).isEqualTo(now);
    }
}
