package io.pgbaton.monitor.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.vitals.ServerVitals;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class DiskHistoryTest {

    private static final Instant START = Instant.parse("2026-11-23T04:00:00Z");
    private static final long GB = 1L << 30;

    private static DiskHistory over(int minutes, LongUnaryOperator freeAtMinute) {
        DiskHistory history = DiskHistory.EMPTY;
        for (int minute = 0; minute <= minutes; minute++) {
            ServerVitals.Volume data = new ServerVitals.Volume("data", freeAtMinute.applyAsLong(minute), 100 * GB);
            history = history.withSample(
                    START.plusSeconds(minute * 60L),
                    new ServerVitals(List.of(data), List.of(), null, new ServerVitals.Ages(0, 0), Map.of()));
        }
        return history;
    }

    @Test
    void extrapolatesSteadyGrowth() {
        DiskHistory history = over(90, minute -> (90 - minute / 2) * GB);

        assertThat(history.fullIn(0, 45 * GB, START.plusSeconds(5_400)))
                .hasValueSatisfying(left -> assertThat(left).isCloseTo(Duration.ofMinutes(90), Duration.ofMinutes(3)));
        assertThat(history.fullIn(1, 45 * GB, START.plusSeconds(5_400)))
                .as("no separate WAL disk")
                .isEmpty();
    }

    @Test
    void ignoresOneTimeGrowth() {
        DiskHistory history = over(60, minute -> minute < 10 ? 50 * GB : 20 * GB);

        assertThat(history.fullIn(0, 20 * GB, START.plusSeconds(3_600))).isEmpty();
    }

    @Test
    void needsThirtyMinutesOfData() {
        DiskHistory history = over(25, minute -> (90 - minute) * GB);

        assertThat(history.hasEnoughData(START.plusSeconds(1_500))).isFalse();
        assertThat(history.fullIn(0, 65 * GB, START.plusSeconds(1_500))).isEmpty();
    }
}
