package io.pgbaton.fleet.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.process.ProcessId;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFileTest {

    @TempDir
    private Path directory;

    private final FleetPlan plan = FleetPlan.defaults(21_000, 1);

    @Test
    void readsBackWrittenState() {
        StateFile file = new StateFile(directory.resolve("fleet.json"));
        file.write(StateFile.fresh(plan));
        file.recordProcess("failover", new ProcessId(17, 4_711));

        FleetState state = file.read().orElseThrow();

        assertThat(state.plan()).isEqualTo(plan);
        assertThat(state.processes()).isEqualTo(Map.of("failover", new ProcessId(17, 4_711)));
        assertThat(state.complete()).isFalse();
    }

    @Test
    void discardsProcessesFromEarlierBoot() {
        StateFile file = new StateFile(directory.resolve("fleet.json"));
        file.write(new FleetState(plan, "another-boot", true, Map.of("failover", new ProcessId(1, 1))));

        assertThat(file.read().orElseThrow().processes()).isEmpty();
    }

    @Test
    void isEmptyWithoutFile() {
        assertThat(new StateFile(directory.resolve("fleet.json")).read()).isEmpty();
    }
}
