package io.pgbaton.fleet.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WritablePeriodsTest {

    @Test
    void consecutivePrimariesDoNotConflict() {
        WritablePeriods periods = WritablePeriods.of(List.of(beat("n1", 1, 0), beat("n1", 1, 50), beat("n2", 2, 200)));

        assertThat(periods.conflicts()).isZero();
        assertThat(periods.handovers()).isEqualTo(1);
        assertThat(periods).hasToString("n1 on timeline 1, n2 on timeline 2");
    }

    @Test
    void countsOldPrimaryWritesAfterNewPrimaryStarted() {
        WritablePeriods periods = WritablePeriods.of(
                List.of(beat("n1", 1, 0), beat("n1", 1, 210), beat("n1", 1, 260), beat("n2", 2, 200)));

        assertThat(periods.conflicts()).isEqualTo(2);
    }

    /// The write was sent before the new primary's first acknowledgment, so it may have committed earlier.
    @Test
    void ignoresWriteThatMayPrecedeNewPrimary() {
        WritablePeriods periods =
                WritablePeriods.of(List.of(new ProbeWrite("n1", 1, 190, 900), new ProbeWrite("n2", 2, 200, 205)));

        assertThat(periods.conflicts()).isZero();
    }

    @Test
    void formerPrimaryOnNewTimelineDoesNotConflict() {
        WritablePeriods periods = WritablePeriods.of(
                List.of(beat("n1", 1, 0), beat("n2", 2, 100), beat("n1", 3, 200), beat("n1", 3, 250)));

        assertThat(periods.conflicts()).isZero();
        assertThat(periods.handovers()).isEqualTo(2);
    }

    @Test
    void formerPrimaryOnOldTimelineConflicts() {
        assertThat(WritablePeriods.of(List.of(beat("n1", 1, 0), beat("n2", 2, 100), beat("n1", 1, 200)))
                        .conflicts())
                .isEqualTo(1);
    }

    private static ProbeWrite beat(String node, int timeline, long sentMillis) {
        long sent = sentMillis * 1_000_000;
        return new ProbeWrite(node, timeline, sent, sent + 2_000_000);
    }
}
