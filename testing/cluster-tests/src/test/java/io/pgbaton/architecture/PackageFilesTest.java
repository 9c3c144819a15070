package io.pgbaton.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.process.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the files that connect the packages with the operating system, without installing them.
class PackageFilesTest {

    private static final Path SOURCES = Path.of("../../distribution/src");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /// The options that `systemctl` has in version 239, as on RHEL 8. `-P` requires version 246.
    private static final String SYSTEMD_239 = """
        systemctl() {
            case $* in
            list-units*) echo 'pgbaton-agent.service loaded active running' ;;
            'show -p ExecStart --value '*) echo '{ argv[]=pgbaton-guard -f /agent.conf ; }' ;;
            'show -p User --value '*) echo postgres ;;
            *reload*) echo "systemctl $*" ;;
            *) return 1 ;;
            esac
        }
        runuser() { echo "runuser $*"; }
        """;

    @Test
    void upgradeReloadsAgentWithSystemd239(@TempDir Path root) throws IOException {
        Files.createDirectories(root.resolve("run/systemd/system"));
        Files.writeString(
                Files.createDirectories(root.resolve("opt/pgbaton/lib")).resolve("guard-conf.sh"),
                "read_settings() { state=" + root + "; }");
        Path training = Files.createDirectories(root.resolve("opt/pgbaton/bin")).resolve("pgbaton-aot");
        Files.setPosixFilePermissions(Files.writeString(training, ":"), PosixFilePermissions.fromString("rwx------"));
        String script = Files.readString(SOURCES.resolve("packages/pgbaton/postinst"))
                .replaceAll("/(opt|run|etc)/", root + "$0");

        assertThat(ExternalCommand.run(TIMEOUT, List.of("sh", "-c", SYSTEMD_239 + script, "postinst", "2")))
                .containsSubsequence(
                        "runuser -u postgres",
                        "--check-config -f /agent.conf",
                        "systemctl reload pgbaton-agent.service",
                        "runs the new version");
    }

    /// The package `postgresql` installs each new major version, and offers to upgrade the running server to it.
    @ParameterizedTest
    @ValueSource(strings = {"pgbaton", "pgbaton-server"})
    void recommendsOnlyVersionedServers(String name) {
        assertThat(SOURCES.resolve("packages/" + name + "/control"))
                .content()
                .containsPattern("Recommends: postgresql-\\d+ ")
                .doesNotContainPattern("postgresql(?!-)");
    }

    /// needrestart evaluates the file as Perl, and skips a unit that matches an entry with the value 0.
    @ParameterizedTest
    @CsvSource({
        "pgbaton-agent.service, 0",
        "pgbaton-agent@history.service, 0",
        "pgbaton-kafka.service, 0",
        "pgbaton-monitor.service, ''"
    })
    void needrestartSkipsAgentsAndBrokers(String unit, String restart) throws IOException {
        String script = Files.readString(SOURCES.resolve("systemd/needrestart.conf"))
                + "print $nrconf{override_rc}{$_} for grep { $ARGV[0] =~ /$_/ } keys %{$nrconf{override_rc}};";

        assertThat(ExternalCommand.run(TIMEOUT, List.of("perl", "-e", script, unit)))
                .isEqualTo(restart);
    }
}
