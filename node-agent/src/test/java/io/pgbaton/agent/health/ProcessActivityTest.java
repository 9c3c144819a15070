package io.pgbaton.agent.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.Signal;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessActivityTest {

    @Test
    void computingWithoutDiskAccessCountsForTenMinutes(@TempDir Path directory) {
        ProcessActivity startup = new ProcessActivity(new DataDirectory(directory), "startup");

        assertThat(computesUntil(startup, 1, 1_000_000)).isTrue();
        assertThat(computesUntil(startup, 10, 1_000_000)).isTrue();
        assertThat(computesUntil(startup, 11, 1_000_000)).isFalse();
        assertThat(computesUntil(startup, 12, 2_000_000)).isTrue();
        assertThat(computesUntil(startup, 13, 2_000_000)).isTrue();
    }

    private static boolean computesUntil(ProcessActivity process, int minute, long bytes) {
        Duration elapsed = Duration.ofMinutes(minute);
        return process.hasWorked(new ProcessActivity.Counters(bytes, elapsed, 0, false), elapsed.toNanos());
    }

    @Test
    @Tag("agent")
    void distinguishesWorkingCheckpointerFromStoppedOne() {
        try (PostgresServer server = PostgresServer.running()) {
            ProcessActivity checkpointer =
                    new ProcessActivity(new DataDirectory(server.dataDirectory()), "checkpointer");
            server.execute("CREATE TABLE t (n int)");
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                server.execute("INSERT INTO t SELECT generate_series(1, 10000)");
                server.execute("CHECKPOINT");
                return checkpointer.isBusy();
            });

            Signal.STOP.sendTo(server.processes().withTitle("checkpointer"));
            await().atMost(Duration.ofMinutes(1)).until(() -> !checkpointer.isBusy());
            assertThat(checkpointer.title()).contains("checkpointer");
            server.killAll();
        }
    }
}
