package io.pgbaton.service.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class QuietPeriodsTest {

    private static final long LENGTH = Duration.ofSeconds(10).toNanos();

    private final QuietPeriods periods = new QuietPeriods(Duration.ofSeconds(10));

    @Test
    void admitsOneEventPerKeyAndCountsSuppressed() {
        assertThat(periods.admit("10.0.0.1", 0)).hasValue(0);
        assertThat(periods.admit("10.0.0.1", 1)).isEmpty();
        assertThat(periods.admit("10.0.0.2", 1)).hasValue(0);
        assertThat(periods.admit("10.0.0.1", LENGTH)).hasValue(1);
    }

    @Test
    void limitsTotalAcrossManyAddresses() {
        long told = 0;
        for (int each = 0; each < 1_000; each++) {
            told += periods.admit("2001:db8::" + each, each).isPresent() ? 1 : 0;
        }

        assertThat(told).isEqualTo(QuietPeriods.MOST_TOLD);
        assertThat(periods.admit("another", LENGTH)).hasValue(1_000 - QuietPeriods.MOST_TOLD);
    }
}
