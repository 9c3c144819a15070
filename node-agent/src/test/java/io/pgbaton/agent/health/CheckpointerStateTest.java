package io.pgbaton.agent.health;

import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class CheckpointerStateTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void recognizesPauseOfSpreadCheckpointWithoutWaitEvent() throws SQLException {
        PostgresBinaries binaries = PostgresBinaries.assumeVersion(13);
        try (PostgresServer server =
                PostgresServer.in(TestDirectories.temporary("spread"), FreePort.next(), binaries)) {
            server.initdb("log_checkpoints = on", "checkpoint_timeout = 1h");
            server.start();
            server.execute("CREATE TABLE t AS SELECT generate_series(1, 200000) AS n");
            CompletableFuture<Void> _ =
                    CompletableFuture.runAsync(() -> server.execute("SELECT pg_start_backup('spread', false, false)"));
            await().atMost(TIMEOUT).until(() -> Files.readString(server.log()).contains("checkpoint starting"));

            try (Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
                await().atMost(TIMEOUT)
                        .until(() -> CheckpointerState.isIdle(connection)
                                && server.query("SELECT wait_event FROM pg_stat_activity"
                                                + " WHERE backend_type = 'checkpointer'")
                                        .isEmpty());
            }
        }
    }
}
