package io.pgbaton.fleet.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MedianTest {

    @Test
    void returnsMiddleValueForOddCount() {
        assertThat(Median.of(List.of(900L, 100L, 300L))).isEqualTo(300);
    }

    @Test
    void returnsMeanOfMiddleValuesForEvenCount() {
        assertThat(Median.of(List.of(100L, 200L, 400L, 900L))).isEqualTo(300);
    }
}
