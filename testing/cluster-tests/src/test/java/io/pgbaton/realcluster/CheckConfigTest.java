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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("tools")
class CheckConfigTest {

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"failover", "monitor", "notifier"})
    void acceptsSampleAsAnEditorSavesIt(String service) throws IOException {
        String sample = Files.readString(Path.of("../../distribution/src/conf", service + ".properties"));
        String edited = "\uFEFF"
                + sample.replaceAll("(?m)^([\\w.-]+)=(.*)", "$1\u00A0= \"$2\" ")
                        .replace("pgbaton.bus", "PGBATON.Bus")
                        .replace("9092", Integer.toString(FreePort.next()))
                        .replace("\n", "\r\n");

        ExternalCommand.Result result = check(service, edited, "subscriptions: []");

        assertThat(result.status()).as(result.output()).isZero();
        assertThat(result.output()).contains("is valid");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        monitor  | pgbaton.buss=kafka:9092             | did you mean "pgbaton.bus"?
        notifier | pgbaton.notifer.timeout=5s          | did you mean "pgbaton.notifier.timeout"?
        failover | pgbaton.failover.leese=5s           | did you mean "pgbaton.failover.lease"?
        failover | pgbaton.failover.maximum-lag=much   | pgbaton.failover.maximum-lag is "much"
        failover | quarkus.http.prot=1                 | quarkus.http.prot
        monitor  | quarkus.http.port=none              | quarkus.http.port
        monitor  | pgbaton.findings.standby_laging=1GB | unknown finding
        """)
    void rejectsInvalidSetting(String service, String line, String message) throws IOException {
        ExternalCommand.Result result = check(service, unusedBroker() + line, "subscriptions: []");

        assertThat(result.output()).contains(message).doesNotContain("\tat ");
        assertThat(result.status()).isEqualTo(1);
    }

    @Test
    void checksSubscriptions() throws IOException {
        ExternalCommand.Result result = check("notifier", unusedBroker(), "subscriptons: []");

        assertThat(result.output()).contains("did you mean \"subscriptions\"?");
        assertThat(result.status()).isEqualTo(1);
    }

    private static String unusedBroker() {
        return "pgbaton.bus=127.0.0.1:" + FreePort.next() + "\n";
    }

    private ExternalCommand.Result check(String service, String settings, String subscriptions) throws IOException {
        Path yaml = Files.writeString(directory.resolve("subscriptions.yaml"), subscriptions);
        Path file = Files.writeString(
                directory.resolve("service.properties"),
                settings + (service.equals("notifier") ? "\npgbaton.notifier.subscriptions=" + yaml : ""));
        Installation installation = Installation.find();
        return ExternalCommand.tryToRun(
                Duration.ofSeconds(90),
                List.of(
                        "env",
                        "JAVA_HOME=" + installation.javaHome(),
                        installation.program("pgbaton-" + service),
                        "--check-config",
                        "-f",
                        file.toString()));
    }
}
