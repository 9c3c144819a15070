package io.pgbaton.installation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.BuildVersion;
import io.pgbaton.fleet.process.ExternalCommand;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that dpkg and rpm sort the built packages after the released ones, and a development build before its
/// release.
@Tag("automation")
class PackageVersionsTest {

    private static final String RELEASED = "0.2.0";
    private static final String RELEASE = BuildVersion.text().replaceFirst("[-+].*", "");
    private static final boolean DEVELOPMENT = BuildVersion.text().contains("-SNAPSHOT");

    @Test
    void debianPackagesUpgradeInOrder() {
        String version = run("dpkg-deb -f pgbaton_*.deb Version");

        run("dpkg --compare-versions " + version + " gt " + RELEASED);
        run("dpkg --compare-versions " + version + (DEVELOPMENT ? " lt " : " eq ") + RELEASE);
        assertThat(run("dpkg-deb -f pgbaton-server_*.deb Version")).isEqualTo(version);
        assertThat(run("dpkg-deb -f pgbaton-server_*.deb Depends")).contains("pgbaton (= " + version + ")");
    }

    @Test
    void rpmPackagesUpgradeInOrder() {
        String version = run("rpm -qp --qf %{VERSION} pgbaton-[0-9]*.rpm");

        assertThat(compareWithRpm(version, RELEASED)).isEqualTo("1");
        assertThat(compareWithRpm(version, RELEASE)).isEqualTo(DEVELOPMENT ? "-1" : "0");
        assertThat(run("rpm -qp --qf %{VERSION} pgbaton-server-*.rpm")).isEqualTo(version);
        assertThat(run("rpm -qp --requires pgbaton-server-*.rpm").lines()).contains("pgbaton = " + version);
    }

    private static String compareWithRpm(String left, String right) {
        return run("rpm --eval '%{lua: print(rpm.vercmp(\"" + left + "\", \"" + right + "\"))}'");
    }

    private static String run(String script) {
        String packages = "--chdir=" + DebianHosts.REPOSITORY.resolve("distribution/target/packages");
        return ExternalCommand.run(Duration.ofMinutes(1), List.of("env", packages, "sh", "-ec", script))
                .strip();
    }
}
