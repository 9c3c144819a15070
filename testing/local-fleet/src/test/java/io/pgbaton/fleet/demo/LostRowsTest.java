package io.pgbaton.fleet.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.client.AcknowledgedRow;
import java.util.List;
import org.junit.jupiter.api.Test;

class LostRowsTest {

    @Test
    void attributesEachRowToTheKillOfItsPrimary() {
        List<AcknowledgedRow> log =
                List.of(row("n1", 0), row("n1", 900), row("n2", 1_100), row("n2", 9_000), row("n3", 9_200));
        List<Long> kills = List.of(LostRows.lastAcknowledgedBy("n1", log), LostRows.lastAcknowledgedBy("n2", log));

        assertThat(log).map(row -> LostRows.nextKillIndex(row, kills)).containsExactly(0, 0, 1, 1, 2);
    }

    private static AcknowledgedRow row(String node, long millis) {
        return new AcknowledgedRow(millis, millis * 1_000_000, millis * 1_000_000, node);
    }
}
