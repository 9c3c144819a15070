package io.pgbaton.failover.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class OverloadTest {
    private final ReadLag lag = new ReadLag();
    private final Overload overload = new Overload();

    private void read(long position, long end, long millis) {
        lag.update(position, end, new MonotonicTime(millis * 1_000_000));
        overload.update(lag.get());
    }

    @Test
    void readerThatKeepsUpIsNotBehindAlthoughRecordsAreAlwaysWaiting() {
        for (long millis = 0; millis < 10_000; millis += 100) {
            read(millis, millis + 150, millis);
        }
        assertThat(overload.lag()).isEqualTo(Duration.ofMillis(100));
        assertThat(overload.problem()).isEmpty();
    }

    @Test
    void readerAtHalfSpeedIsReportedUntilItHasCaughtUp() {
        for (long millis = 0; millis <= 5_000; millis += 100) {
            read(millis / 2, millis, millis);
        }
        assertThat(overload.problem())
                .hasValueSatisfying(text -> assertThat(text).contains("2400 ms behind"));

        read(4_000, 5_100, 5_100);
        assertThat(overload.problem()).isPresent();

        read(5_200, 5_200, 5_200);
        assertThat(overload.problem()).isEmpty();
    }

    @Test
    void idlePartitionHasNoLag() {
        read(7, 7, 0);
        read(7, 7, 60_000);
        assertThat(overload.lag()).isZero();
    }
}
