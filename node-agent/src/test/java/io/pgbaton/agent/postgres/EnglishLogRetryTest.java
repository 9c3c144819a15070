package io.pgbaton.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.agent.decide.RecoveryFailure;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class EnglishLogRetryTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void recognizesUnrecoverableServerThatLogsInGerman() throws IOException {
        Path locales = TestDirectories.temporary("german");
        try (PostgresServer server = PostgresServer.in(locales)) {
            PostgresPrograms system = new PostgresPrograms(Optional.of(Path.of("/usr/bin")), Map.of());
            List<String> compile = List.of("localedef", "-i", "de_DE", "-f", "ISO-8859-1", locales + "/de_DE");
            assumeTrue(system.run(compile, TIMEOUT).succeeded(), "needs the sources of the German locale");
            server.initdb("lc_messages = 'de_DE'");
            Files.delete(server.dataDirectory().resolve("pg_wal/000000010000000000000001"));
            ServerStarter asServerUser = (command, timeout) -> {
                List<String> full = new ArrayList<>(List.of("env", "LOCPATH=" + locales));
                full.addAll(command);
                List<String> asUser = new ArrayList<>(List.of("env"));
                asUser.addAll(server.user().command(full));
                return system.run(asUser, timeout);
            };
            List<String> start = List.of(
                    server.binaries().program("pg_ctl"),
                    "start",
                    "--pgdata=" + server.dataDirectory(),
                    "--log=" + server.log(),
                    "--options=" + server.postgresOptions());
            ServerProcesses processes = new ServerProcesses(new DataDirectory(server.dataDirectory()));

            assertThat(new EnglishLogRetry(asServerUser, processes, () -> "de_DE")
                            .run(start, TIMEOUT)
                            .succeeded())
                    .isFalse();

            String log = Files.readString(server.log(), StandardCharsets.ISO_8859_1);
            assumeTrue(log.contains("Datenbanksystem"), "needs PostgreSQL's translations");
            assertThat(new ServerLog(server.log(), List.of()).startupError(server.dataDirectory()))
                    .hasValueSatisfying(error -> assertThat(error).matches(RecoveryFailure::isUnrecoverable));
        }
    }
}
