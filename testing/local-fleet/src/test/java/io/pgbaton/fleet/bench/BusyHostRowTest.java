package io.pgbaton.fleet.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BusyHostRowTest {

    private static final BusyHostBench.Kill NO_FAILOVER = new BusyHostBench.Kill(false, 40);

    private static BusyHostRow row(BusyHostBench.Kill... kills) {
        return BusyHostRow.of(ColdFault.AGENT_KILLED, 2, List.of(kills), 0);
    }

    @Test
    void passesOnlyWithoutFailovers() {
        assertThat(row(NO_FAILOVER, NO_FAILOVER).missed()).isEmpty();
        assertThat(row(NO_FAILOVER, NO_FAILOVER).cells())
                .hasSameSizeAs(ColdRow.HEADINGS)
                .contains("0 of 2 ended in a failover: passed");

        assertThat(row(NO_FAILOVER, new BusyHostBench.Kill(true, 4_100)).cells())
                .contains("4,100 ms", "1 of 2 ended in a failover: missed");
    }

    @Test
    void missesTargetIfNotAllKillsRan() {
        assertThat(row(NO_FAILOVER).missed()).containsExactly("0 of 1 ended in a failover, expected none of 2");
    }
}
