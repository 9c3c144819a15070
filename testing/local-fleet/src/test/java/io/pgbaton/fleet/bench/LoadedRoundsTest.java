package io.pgbaton.fleet.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.chaos.ClientImpact;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadedRoundsTest {

    @Test
    void comparesEachGapWithTheScriptOfItsRound() {
        FailoverRow row = LoadedRounds.row(
                LoadedFault.CRASH, List.of(sample(800, 0), sample(700, 0)), List.of(sample(400, 0), sample(300, 0)));

        assertThat(row.missed()).containsExactly("longest write gap 700 ms, expected at most 600 ms");
        assertThat(LoadedRounds.table(List.of(row)).getLast()).contains("750 ms", "not reached", "missed in 1 of 2");
    }

    @Test
    void onlyHostLossMayLoseRows() {
        List<LoadedSample> lossy = List.of(sample(400, 3));

        assertThat(LoadedRounds.row(LoadedFault.HOST_LOSS, lossy, lossy).missed())
                .isEmpty();
        assertThat(LoadedRounds.row(LoadedFault.SWITCHOVER, lossy, lossy).missed())
                .containsExactly("3 of 1000 acknowledged rows were lost");
    }

    private static LoadedSample sample(long gap, long lost) {
        return new LoadedSample(
                new ClientImpact(gap, 0, 1000, lost, 1, 9000, 100, ""),
                new ThroughputDip(900, gap + 100, null),
                Map.of(),
                List.of());
    }
}
