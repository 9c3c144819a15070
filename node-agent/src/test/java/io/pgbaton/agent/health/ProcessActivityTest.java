package io.pgbaton.agent.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.Signal;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class ProcessActivityTest {
    @Test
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
