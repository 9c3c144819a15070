package io.pgbaton.fleet.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DemoCheckTest {

    @Test
    void failsOnlyForLostOrMissingItems() {
        DemoCheck time = DemoCheck.timing("gap", 9_000, 1_000, "ms");
        DemoCheck samples = DemoCheck.informational("samples", 0);

        assertThat(DemoCheck.allPassed(
                        List.of(time, samples, DemoCheck.none("rows lost", 0), DemoCheck.atLeastOne("mails", 1))))
                .isTrue();
        assertThat(DemoCheck.none("rows lost", 1).holds()).isFalse();
        assertThat(DemoCheck.atLeastOne("mails", 0).holds()).isFalse();
    }

    @Test
    void marksTimeAboveTypicalAsSlow() {
        assertThat(DemoCheck.timing("gap", 9_000, 1_000, "ms").slow()).isTrue();
        assertThat(DemoCheck.timing("gap", 900, 1_000, "ms").slow()).isFalse();
    }
}
