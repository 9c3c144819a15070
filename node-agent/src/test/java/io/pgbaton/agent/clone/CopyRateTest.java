package io.pgbaton.agent.clone;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.report.Copying;
import org.junit.jupiter.api.Test;

class CopyRateTest {

    private static final long SECOND = 1_000_000_000L;

    private final CopyRate rate = new CopyRate();

    @Test
    void parsesPgBasebackupProgress() {
        assertThat(rate.read("waiting for checkpoint", 0)).isNull();
        assertThat(rate.read("     0/22862 kB (0%), 0/1 tablespace", 0)).isEqualTo(new Copying(0, 22862 * 1024, 0));
        assertThat(rate.read("10240/22862 kB (44%), 0/1 tablespace (.../main.pgbaton-clone/base/1/1247)", 2 * SECOND))
                .isEqualTo(new Copying(10240 * 1024, 22862 * 1024, 5120 * 1024));
    }

    @Test
    void rateDropsToZeroWhenCopyStalls() {
        for (int second = 0; second <= 10; second++) {
            rate.record(second * 100L, 10_000, second * SECOND);
        }
        assertThat(rate.record(1_000, 10_000, 14 * SECOND).bytesPerSecond()).isEqualTo(20);
        assertThat(rate.record(1_000, 10_000, 20 * SECOND).bytesPerSecond()).isZero();
    }

    @Test
    void raisesTotalWhenEstimateIsExceeded() {
        assertThat(rate.record(1_200, 1_000, 0)).isEqualTo(new Copying(1_200, 1_200, 0));
        assertThat(rate.record(1_200, 1_000, 0).percent()).isEqualTo(99);
    }
}
