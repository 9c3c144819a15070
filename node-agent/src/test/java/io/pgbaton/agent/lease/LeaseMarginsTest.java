package io.pgbaton.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.id.Term;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaseMarginsTest {

    private static final LeaseRules RULES = LeaseRules.of(Duration.ofSeconds(3), Duration.ofMillis(500));

    private LeaseMargins margins = LeaseMargins.NONE;

    @Test
    void countsEachMinuteOnceAndForgetsItAfterAnHour() {
        renew(1_000, 900);
        renew(2_000, 1_200);
        renew(61_000, 2_500);
        renew(121_000, 1_400);

        assertThat(margins.smallest(122_000)).hasValue(900);
        assertThat(margins.closeCalls(122_000)).isEqualTo(2);
        assertThat(margins.smallest(3_601_000)).hasValue(1_400);
        assertThat(margins.closeCalls(3_601_000)).isEqualTo(1);
    }

    private void renew(long now, long remaining) {
        margins = margins.renewed(
                LeaseClock.resumed(RULES, new LeaseRecord("boot", new Term(1), now + remaining, 0, 300, "/data")), now);
    }
}
