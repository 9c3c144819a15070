package io.pgbaton.installation;

import static io.pgbaton.installation.PackageInstallationTest.sql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.hosts.HostRequirements;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.realcluster.Runbook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Upgrades a cluster that `pgbaton join` has set up, with the manual's commands for Debian, and then adds a standby.
@Tag("installation")
class MajorUpgradeTest {

    private static final List<String> DATABASE_HOSTS = List.of("db1", "db2", "db3");

    @Test
    void upgradedClusterIsRepairedGrowsAndFailsOver() throws IOException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        Path programs =
                PostgresBinaries.assumeVersion(18).directory().resolve("..").normalize();
        try (DebianHosts hosts = new DebianHosts(
                Map.of("control", "10.0.0.5", "db1", "10.0.0.11", "db2", "10.0.0.12", "db3", "10.0.0.13"))) {
            hosts.create("control");
            for (String host : DATABASE_HOSTS) {
                hosts.create(host);
            }
            new ControlPlane(hosts).installFleet(".");
            hosts.run("db3", "apt install ./pgbaton_*.deb");
            DATABASE_HOSTS.forEach(host -> installNewVersion(hosts, host, programs));

            followManual(hosts);

            OrdersCluster orders = new OrdersCluster(hosts);
            orders.awaitWrites();
            for (String host : OrdersCluster.SERVERS) {
                assertThat(hosts.run(host, sql("SHOW server_version"))).startsWith("18.");
                assertThat(hosts.run(host, "systemctl cat pgbaton-agent postgresql"))
                        .contains("RequiresMountsFor=\"/var/lib/postgresql/18/main\"", "/usr/lib/postgresql/18/bin")
                        .doesNotContain("/postgresql/15/");
            }
            orders.crashAndRecover("control");
            assertOnlyNewVersionJoins(hosts);
        }
    }

    /// Copies this machine's installation, because the hosts' Debian release has no package of this version.
    private static void installNewVersion(DebianHosts hosts, String host, Path programs) {
        DebianHosts.locally("""
                root=%s programs=%s
                cd /
                cp -au --parents "$programs" "$("$programs/bin/pg_config" --sharedir)" "$root"
                ldd "$programs"/bin/{postgres,psql} | grep -oE '/[^ ]*/lib(pq|uring|numa)[^ ]*' | sort -u |
                    xargs cp -L --remove-destination --parents -t "$root"
                """.formatted(hosts.home(host).getParent(), programs));
        hosts.run(host, "test -e /usr/lib/postgresql/18 || ln -s " + programs + " /usr/lib/postgresql/18");
    }

    private static void followManual(DebianHosts hosts) throws IOException {
        Runbook page = Runbook.read("major-upgrade.md");
        List<String> general = page.blocks("Procedure");
        List<String> debian = page.blocks("Changes for Debian");
        String variables = page.blocks("Variables").getFirst() + "\n" + debian.getFirst() + """

                NODE_ID=$(hostname | tr -dc 0-9)
                INITDB_OPTIONS='--encoding=SQL_ASCII --locale=C --no-data-checksums'
                export PGHOST=/var/run/postgresql PGBATON_TOKEN="""
                + hosts.run("control", "pgbaton -q token create upgrader --role admin");
        OrdersCluster.SERVERS.forEach(host -> hosts.run(host, "echo 'postgres ALL=NOPASSWD: ALL' >>/etc/sudoers"));

        for (String block : List.of(
                general.get(0),
                debian.get(1),
                debian.get(2),
                general.get(2),
                general.get(3),
                general.get(4).replace("$PGDATA.new", "$NEW_DATA"),
                debian.get(3),
                debian.get(4),
                general.get(8),
                general.get(9),
                general.get(10) + " --copy-external-config-files",
                general.get(11),
                "# On the primary\npgbaton primary register --create-roles",
                "# On every node\nsudo pgbaton node repair\nsudo pg_dropcluster 15 main")) {
            for (String host : Runbook.hostsOf(block, OrdersCluster.SERVERS)) {
                Files.writeString(hosts.home(host).resolve("../var/tmp/step"), variables + "\n" + block + "\n");
                hosts.run(host, "timeout 300 sudo -iu postgres bash -eu /var/tmp/step");
            }
        }
    }

    private static void assertOnlyNewVersionJoins(DebianHosts hosts) {
        String join =
                "pgbaton join " + hosts.run("control", "pgbaton -q token join --cluster orders") + " --cluster orders";
        assertThat(hosts.fails("db3", join)).contains("uses PostgreSQL 18");

        hosts.run("db3", "pg_dropcluster --stop 15 main; " + join);

        assertThat(hosts.run("db3", sql("SELECT count(*) FROM pgbench_accounts")))
                .isEqualTo("300000");
    }
}
