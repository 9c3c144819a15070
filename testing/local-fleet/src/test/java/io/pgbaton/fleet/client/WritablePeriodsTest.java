package io.pgbaton.fleet.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WritablePeriodsTest {

    @Test
    void consecutivePrimariesDoNotConflict() {
        WritablePeriods periods =
                WritablePeriods.of(List.of(write("n1", 1, 0), write("n1", 1, 50), write("n2", 2, 200)));

        assertThat(periods.conflicts()).isZero();
        assertThat(periods.handovers()).isEqualTo(1);
        assertThat(periods).hasToString("n1 on timeline 1, n2 on timeline 2");
    }

    @Test
    void countsOldPrimaryWritesAfterNewPrimaryStarted() {
        WritablePeriods periods = WritablePeriods.of(
                List.of(write("n1", 1, 0), write("n1", 1, 210), write("n1", 1, 260), write("n2", 2, 200)));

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
                List.of(write("n1", 1, 0), write("n2", 2, 100), write("n1", 3, 200), write("n1", 3, 250)));

        assertThat(periods.conflicts()).isZero();
        assertThat(periods.handovers()).isEqualTo(2);
    }

    @Test
    void formerPrimaryOnOldTimelineConflicts() {
        assertThat(WritablePeriods.of(List.of(write("n1", 1, 0), write("n2", 2, 100), write("n1", 1, 200)))
                        .conflicts())
                .isEqualTo(1);
    }

    private static ProbeWrite write(String node, int timeline, long sentMillis) {
        long sent = sentMillis * 1_000_000;
        return new ProbeWrite(node, timeline, sent, sent + 2_000_000);
    }
}
