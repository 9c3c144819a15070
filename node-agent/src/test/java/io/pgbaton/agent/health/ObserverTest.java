package io.pgbaton.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.postgres.Ping;
import io.pgbaton.agent.postgres.Postgres;
import io.pgbaton.agent.postgres.ServerProcesses;
import io.pgbaton.contracts.report.ServerState;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A connection is refused, and a moment later the postmaster responds to a ping. A real server cannot be held in
/// that state, so this test uses a stub.
class ObserverTest {

    @ParameterizedTest
    @CsvSource({"starting, STARTING, false", "ready, RUNNING, true"})
    void refusalDuringStartupIsNotLoginRejection(
            String status, ServerState state, boolean turnedAway, @TempDir Path data) throws IOException {
        Path program = Files.copy(Path.of("/bin/sh"), data.resolve("postgres"), StandardCopyOption.COPY_ATTRIBUTES);
        Process postmaster = new ProcessBuilder(program.toString(), "-c", "read line")
                .directory(data.toFile())
                .start();
        try {
            Files.writeString(
                    data.resolve("postmaster.pid"),
                    "%d\n%s\n0\n5432\n\n127.0.0.1\n0 0\n%s\n".formatted(postmaster.pid(), data, status));
            DataDirectory directory = new DataDirectory(data);
            Observer observer = new Observer(
                    directory, new ServerProcesses(directory), refusingAndAlive(), () -> Duration.ofMinutes(1));

            assertThat(observer.observe().state()).isEqualTo(state);
            assertThat(observer.refusal().isPresent()).isEqualTo(turnedAway);
        } finally {
            postmaster.destroyForcibly();
        }
    }

    private static Postgres refusingAndAlive() {
        return (Postgres) Proxy.newProxyInstance(
                Postgres.class.getClassLoader(), new Class<?>[] {Postgres.class}, (_, method, _) -> {
                    if (method.getName().equals("ping")) {
                        return Ping.Result.RESPONDING;
                    }
                    throw new SQLException("refused", "08001", new ConnectException("Connection refused"));
                });
    }
}
