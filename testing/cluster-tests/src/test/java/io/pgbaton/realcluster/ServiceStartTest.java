package io.pgbaton.realcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.run.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Starts the distribution's services with configurations that make them exit immediately, without Kafka or a
/// database.
@Tag("tools")
class ServiceStartTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"failover", "monitor", "notifier"})
    void refusesToListenPubliclyWithoutTlsAndLogin(String service) throws IOException {
        ExternalCommand.Result result = run(service, "subscriptions: []\n", "quarkus.http.host=0.0.0.0");

        assertThat(result.output())
                .contains(
                        "This service listens on 0.0.0.0 without TLS and authentication",
                        "pgbaton.security.insecure=true")
                .doesNotContain("Listening on");
        assertThat(result.status()).isNotZero();
    }

    @Test
    void escapesControlCharactersOnConsole() throws IOException {
        assertEscaped(logUnknownKey().output());
    }

    /// The console is disabled, because its filter would also change the line for the file.
    @Test
    void escapesControlCharactersInLogFile() throws IOException {
        Path log = directory.resolve("notifier.log");

        ExternalCommand.Result result = logUnknownKey(
                "quarkus.log.console.enabled=false", "quarkus.log.file.enabled=true", "quarkus.log.file.path=" + log);

        assertThat(log).as(result.output()).exists();
        assertEscaped(Files.readString(log));
    }

    /// Makes the notifier log an unknown key. All services use the same log filter.
    private ExternalCommand.Result logUnknownKey(String... settings) throws IOException {
        return run("notifier", "subscriptions: []\n\"odd\\0\\e[2J\": 1\n", settings);
    }

    private static void assertEscaped(String log) {
        assertThat(log).contains("odd\\x00").contains("\\x1b[2J").doesNotContain("\u001b[2J");
    }

    private ExternalCommand.Result run(String service, String subscriptions, String... settings) throws IOException {
        Path yaml = Files.writeString(directory.resolve("subscriptions.yaml"), subscriptions);
        String extra = service.equals("notifier") ? "pgbaton.notifier.subscriptions=" + yaml : "";
        String closed = FreePort.closedAddress();
        Path file = Files.writeString(directory.resolve(service + ".properties"), """
                pgbaton.bus=%s
                quarkus.http.port=0
                quarkus.datasource.jdbc.url=jdbc:postgresql://%s/none
                %s
                %s
                """.formatted(
                        closed, closed, extra, String.join("\n", settings)));
        Installation installation = Installation.find();
        return ExternalCommand.tryToRun(
                TIMEOUT,
                List.of(
                        "env",
                        "JAVA_HOME=" + installation.javaHome(),
                        installation.program("pgbaton-" + service),
                        "-f",
                        file.toString()));
    }

    @Test
    void warnsAboutUnknownSettingAndContinues() throws IOException {
        assertThat(logUnknownKey("pgbaton.buss=x").output())
                .containsSubsequence("WARN", "did you mean \"pgbaton.bus\"?", "odd");
    }
}
