package io.pgbaton.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.report.WorkProgress;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class WorkMeterTest {
    private long seconds;
    private final WorkMeter meter = new WorkMeter(WorkProgress.Activity.REPLAY, () -> seconds * 1_000_000_000);

    @Test
    void estimatesFromRecentRate() {
        for (long done = 0; seconds < 120; ) {
            done += seconds++ < 60 ? 100 : 10;
            meter.advance(done, 13_200);
        }

        assertThat(description()).isEqualTo("replaying WAL, 50 %, about 11 min left");
    }

    @Test
    void stallsUnlessWorkAdvancesOrIsActive() {
        meter.advance(10, 0);
        seconds = 61;
        meter.advance(10, 0);
        assertThat(meter.isStalled(Duration.ofMinutes(1))).isTrue();
        assertThat(description()).isEqualTo("replaying WAL, no progress for 61 s");

        meter.markActive();
        assertThat(meter.isStalled(Duration.ofMinutes(1))).isFalse();

        meter.close();
        assertThat(meter.report()).isNull();
    }

    private String description() {
        return Objects.requireNonNull(meter.report()).describe();
    }
}
