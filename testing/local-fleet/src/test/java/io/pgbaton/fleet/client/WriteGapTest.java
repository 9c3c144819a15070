package io.pgbaton.fleet.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WriteGapTest {

    @Test
    void findsLongestIntervalBetweenAcknowledgments() {
        assertThat(WriteGap.longest(log(0, 10, 20, 520, 530), 0, millis(1_000)))
                .hasValueSatisfying(gap -> assertThat(gap.millis()).isEqualTo(500));
    }

    @Test
    void startsAtLastAcknowledgmentBeforeFault() {
        assertThat(WriteGap.longest(log(0, 90, 700, 710), millis(100), millis(800)))
                .hasValueSatisfying(gap -> {
                    assertThat(gap.millis()).isEqualTo(610);
                    assertThat(gap.before().id()).isEqualTo(2);
                });
    }

    @Test
    void ignoresGapsBeforeInterval() {
        assertThat(WriteGap.longest(log(0, 5_000, 5_010, 5_030), millis(5_005), millis(6_000)))
                .hasValueSatisfying(gap -> assertThat(gap.millis()).isEqualTo(20));
    }

    @Test
    void ignoresGapsAfterInterval() {
        assertThat(WriteGap.longest(log(0, 10, 20, 9_000), 0, millis(15)))
                .hasValueSatisfying(gap -> assertThat(gap.millis()).isEqualTo(10));
    }

    @Test
    void isEmptyWithFewerThanTwoAcknowledgments() {
        assertThat(WriteGap.longest(log(5), 0, millis(10))).isEmpty();
    }

    @Test
    void handlesClockWraparound() {
        long near = Long.MAX_VALUE - millis(5);
        List<AcknowledgedRow> log = List.of(
                new AcknowledgedRow(1, near, near, "n1"),
                new AcknowledgedRow(2, near + millis(300), near + millis(300), "n2"));

        assertThat(WriteGap.longest(log, near, near + millis(400)))
                .hasValueSatisfying(gap -> assertThat(gap.millis()).isEqualTo(300));
    }

    private static List<AcknowledgedRow> log(long... atMillis) {
        return IntStream.range(0, atMillis.length)
                .mapToObj(
                        index -> new AcknowledgedRow(index + 1, millis(atMillis[index]), millis(atMillis[index]), "n1"))
                .toList();
    }

    private static long millis(long millis) {
        return millis * 1_000_000;
    }
}
