package io.pgbaton.monitor.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FindingThresholdsTest {

    private static final double DEFAULT_THRESHOLD = 7;

    private static double limit(String setting, FindingScope site) {
        FindingThresholds limits = new FindingThresholds(
                Map.of("standby_lagging", FindingThresholds.parse(setting, Optional.of(Quantity.BYTES))));
        return limits.of("standby_lagging", DEFAULT_THRESHOLD, () -> site);
    }

    @Test
    void lastMatchingOverrideWins() {
        String setting = "16MB, reports-*=1GB, location:dc2=64MB, tier:1=4MB";
        FindingScope orders = new FindingScope("orders", "dc1", Map.of("tier", "2"));

        assertThat(limit(setting, orders)).isEqualTo(16 << 20);
        assertThat(limit(setting, new FindingScope("reports-7", "dc1", Map.of())))
                .isEqualTo(1 << 30);
        assertThat(limit(setting, new FindingScope("reports-7", "dc2", Map.of())))
                .isEqualTo(64 << 20);
        assertThat(limit(setting, new FindingScope("reports-7", "dc2", Map.of("tier", "1"))))
                .isEqualTo(4 << 20);
        assertThat(limit("old.*=1GB", orders))
                .as("a glob, not a regular expression")
                .isEqualTo(DEFAULT_THRESHOLD);
    }

    @Test
    void findingCanBeDisabledOrEnabledPerCluster() {
        FindingScope orders = new FindingScope("orders", "dc1", Map.of());

        assertThat(limit("off", orders)).isNaN();
        assertThat(limit("off, orders=on", orders)).isEqualTo(DEFAULT_THRESHOLD);
        assertThat(limit("test-*=off", orders)).isEqualTo(DEFAULT_THRESHOLD);
    }

    @Test
    void rejectsInvalidThreshold() {
        assertThatThrownBy(() -> FindingThresholds.parse("16 apples", Optional.of(Quantity.BYTES)))
                .hasMessage("\"16 apples\" is not a valid amount: expected a value such as 16MB");
        assertThatThrownBy(() -> FindingThresholds.parse("16MB", Optional.empty()))
                .hasMessageContaining("must be on or off");
    }

    @Test
    void formatsAndParsesAmounts() {
        assertThat(Quantity.BYTES.written(10.0 * (1L << 30))).isEqualTo("10GB");
        assertThat(Quantity.SECONDS.written(43_200)).isEqualTo("12h");
        assertThat(Quantity.SECONDS.parse("90min")).isEqualTo(5_400);
        assertThat(Quantity.COUNT.written(1e9)).isEqualTo("1000000000");
    }
}
