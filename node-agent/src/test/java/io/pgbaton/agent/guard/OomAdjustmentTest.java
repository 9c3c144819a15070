package io.pgbaton.agent.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.postgres.PostgresPrograms;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.TestDirectories;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class OomAdjustmentTest {

    /// The test uses a high value, because only root can start from the unit's negative one.
    @Test
    void backendsUseOomScoreFromGuardEnvironment() {
        try (PostgresServer server = PostgresServer.in(TestDirectories.temporary("oom"))) {
            server.initdb();
            try (TestGuard guard = new TestGuard(server.dataDirectory())) {
                guard.launch("PG_OOM_ADJUST_FILE=/proc/self/oom_score_adj", "PG_OOM_ADJUST_VALUE=1000", "dash");
                await().atMost(Duration.ofSeconds(60)).until(guard::process, Optional::isPresent);
                PostgresPrograms programs =
                        new PostgresPrograms(Optional.of(server.binaries().directory()), Map.of());
                List<String> start = List.of(
                        "pg_ctl",
                        "start",
                        "--pgdata=" + guard.data(),
                        "--log=" + server.log(),
                        "--options=" + server.postgresOptions());

                assertThat(Guard.requireRunning(guard.state(), guard.data(), programs)
                                .run(start, Duration.ofSeconds(60))
                                .status())
                        .isZero();
                assertThat(server.query("SELECT pg_read_file('/proc/self/oom_score_adj', 0, 16)"))
                        .isEqualTo("1000\n");
            }
        }
    }
}
