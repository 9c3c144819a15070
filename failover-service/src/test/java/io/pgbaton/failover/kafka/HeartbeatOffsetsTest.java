package io.pgbaton.failover.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.kafka.KafkaEndpoint;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeartbeatOffsetsTest {

    private final HeartbeatOffsets offsets = new HeartbeatOffsets(
            new KafkaSettings(KafkaEndpoint.plain(FreePort.closedAddress()), 1), Duration.ofSeconds(3));

    private static MonotonicTime at(long millis) {
        return new MonotonicTime(millis * 1_000_000);
    }

    /// One sample every 400 ms, in which the offset equals the time.
    private void growing(long from, long to) {
        for (long millis = from; millis <= to; millis += 400) {
            offsets.add(0, new HeartbeatOffsets.Sample(millis, at(millis)));
        }
    }

    @Test
    void oldestSampleIsJustOverOneLeaseOld() {
        growing(0, 20_000);
        assertThat(offsets.oldest(0, at(20_100))).contains(new HeartbeatOffsets.Sample(16_400, at(16_400)));
    }

    @Test
    void stallDoesNotCountAsSilence() {
        growing(0, 4_000);
        offsets.add(0, new HeartbeatOffsets.Sample(4_000, at(5_900)));
        assertThat(offsets.oldest(0, at(6_000))).isEmpty();

        growing(6_400, 7_200);
        assertThat(offsets.oldest(0, at(7_300))).contains(new HeartbeatOffsets.Sample(6_400, at(6_400)));
    }

    @Test
    void keepsTheLastSampleBeforeAStallUntilLaterOnesCoverALease() {
        growing(0, 4_000);
        HeartbeatOffsets.Sample last = new HeartbeatOffsets.Sample(4_000, at(4_000));
        assertThat(offsets.beforeStall(0, at(4_100))).isEmpty();
        assertThat(offsets.beforeStall(0, at(9_000))).contains(last);

        growing(14_000, 16_000);
        assertThat(offsets.beforeStall(0, at(16_100))).contains(last);

        growing(16_400, 18_000);
        assertThat(offsets.beforeStall(0, at(18_100))).isEmpty();
    }

    @Test
    void forgetsTheSamplesOfATruncatedLog() {
        growing(0, 4_000);
        growing(6_000, 6_400);
        offsets.add(0, new HeartbeatOffsets.Sample(10, at(6_800)));
        assertThat(offsets.oldest(0, at(6_900))).isEmpty();

        growing(9_000, 9_400);
        assertThat(offsets.beforeStall(0, at(9_500))).isEmpty();
    }
}
