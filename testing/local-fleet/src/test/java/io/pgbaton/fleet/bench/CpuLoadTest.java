package io.pgbaton.fleet.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.process.Deadline;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CpuLoadTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void stopsWhenClosed() {
        CpuLoad load = CpuLoad.of(2, List.of("env"));
        List<ProcessHandle> processes = load.processes();
        try (load) {
            assertThat(processes).hasSize(2).allMatch(ProcessHandle::isAlive);
        }
        assertThat(Deadline.in(TIMEOUT).await(() -> processes.stream().noneMatch(ProcessHandle::isAlive)))
                .isTrue();
    }

    @Test
    void stopsWhenOwnerExits() throws Exception {
        Process owner = new ProcessBuilder("sleep", "600").start();
        Process busy = new ProcessBuilder(CpuLoad.whileAlive(owner.toHandle())).start();
        try {
            assertThat(busy.isAlive()).isTrue();
            owner.destroyForcibly().waitFor();
            assertThat(busy.waitFor(TIMEOUT)).isTrue();
        } finally {
            owner.destroyForcibly();
            busy.destroyForcibly();
        }
    }
}
