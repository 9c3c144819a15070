package io.pgbaton.fleet.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ThroughputDipTest {

    @Test
    void measuresGapAndReturnOfThroughput() {
        assertThat(dip(every(10, -10_000, 0), every(500, 1_200, 4_700), every(10, 5_000, 7_000)))
                .isEqualTo(new ThroughputDip(100, 1_200, 5_000L));
    }

    @Test
    void throughputBetweenRequestAndGapIsNoRecovery() {
        assertThat(dip(every(10, -10_000, 3_000), every(10, 3_500, 6_000)))
                .isEqualTo(new ThroughputDip(100, 500, 3_500L));
    }

    @Test
    void recoveryIsUnknownWhileThroughputStaysLow() {
        assertThat(dip(every(10, -10_000, 0), every(12, 800, 9_000))).isEqualTo(new ThroughputDip(100, 800, null));
    }

    private static ThroughputDip dip(LongStream... periods) {
        return ThroughputDip.of(Stream.of(periods).flatMap(LongStream::boxed).toList());
    }

    private static LongStream every(long millis, long from, long to) {
        return LongStream.iterate(from, time -> time <= to, time -> time + millis);
    }
}
