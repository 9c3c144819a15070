package io.pgbaton.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.hosts.HostRequirements;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the commands of docs/installation/packages.md as printed, maintains the hosts, then cuts the primary's power.
@Tag("installation")
class PackageInstallationTest {

    private static final Pattern COMMAND = Pattern.compile("(?m)^(\\w+)\\$ +(.*)$");
    private static final Pattern TOKEN = Pattern.compile("pgbaton-join\\.\\S+");

    private String token = "";
    private String application = "";

    @Test
    void sixCommandsCreateAClusterThatFailsOver() throws IOException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        try (DebianHosts hosts = new DebianHosts(
                Map.of("control", "10.0.0.5", "db1", "10.0.0.11", "db2", "10.0.0.12", "db3", "10.0.0.13"))) {
            for (String host : List.of("control", "db1", "db2")) {
                hosts.create(host);
            }
            followManual(hosts);
            assertRepeatable(hosts);
            new HostMaintenance(hosts).assertCausesNoOutage();
            assertFailoverAndRewind(hosts);
            assertDoctorAndBundle(hosts);
            assertUpgradeKeepsPrimary(hosts);
            hosts.powerOff("db1");
            assertServerWithDataIsKept(hosts);
        }
    }

    private void followManual(DebianHosts hosts) throws IOException {
        List<MatchResult> commands = COMMAND.matcher(
                        Files.readString(DebianHosts.REPOSITORY.resolve("docs/installation/packages.md")))
                .results()
                .toList();
        assertThat(commands).hasSize(12);
        application = commands.getLast().group(2);
        for (MatchResult command : commands) {
            long start = System.nanoTime();
            String output = hosts.run(command.group(1), command.group(2).replace("TOKEN", token));
            System.out.println(Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s: " + command.group());
            if (command.group(1).equals("db1") && command.group(2).startsWith("pgbaton join")) {
                // the standby must still get all settings and a working password
                hosts.run(
                        "db1",
                        "echo 'work_mem = 9MB' >$(echo /etc/postgresql/*/main/conf.d)/tuning.conf; "
                                + sql("SELECT pg_reload_conf()"));
                hosts.run("control", "pgbaton cluster rotate-password orders");
            }
            token = TOKEN.matcher(output)
                    .results()
                    .map(MatchResult::group)
                    .findFirst()
                    .orElse(token);
        }
        hosts.eventually("control", "pgbaton cluster show orders && pgbaton cluster what-if orders");
        hosts.run("control", "pgbaton standby switchover --cluster orders --to 1");
        hosts.eventually("control", "pgbaton cluster show orders && pgbaton cluster what-if orders");
        assertThat(hosts.run("db2", sql("SHOW work_mem"))).isEqualTo("9MB");
        hosts.run("db2", "runuser -u nobody -- psql --version");
    }

    private void assertRepeatable(DebianHosts hosts) {
        assertThat(hosts.run("control", "pgbaton init --host control.example.org"))
                .contains("already set up", "/login#code=");
        assertThat(hosts.run("db2", "pgbaton join " + token + " --cluster orders"))
                .contains("already set up");
        assertThat(hosts.attempt("db2", "pgbaton join " + token + " --cluster other")
                        .output())
                .contains("has joined cluster orders");
        hosts.run("control", "systemctl start pgbaton-renew");
    }

    private void assertFailoverAndRewind(DebianHosts hosts) throws IOException {
        hosts.run("db1", sql("CREATE TABLE t AS SELECT 1 AS n"));
        hosts.eventually("db2", sql("TABLE t"));
        hosts.run("db1", "pkill -STOP -u postgres -f walsender; " + sql("INSERT INTO t VALUES (100)"));
        hosts.powerOff("db1");
        hosts.eventually("db2", sql("INSERT INTO t VALUES (2)"));
        assertThat(hosts.run("control", application)).contains("10.0.0.12");
        hosts.boot("db1");
        hosts.eventually("db1", sql("SELECT sum(n) FROM t") + " | grep -x 3");
        hosts.eventually("control", "pgbaton cluster show orders");
        hosts.eventually("control", "pgbaton cluster event --cluster orders | grep node_rejoin | grep rewound");
    }

    private void assertDoctorAndBundle(DebianHosts hosts) {
        assertThat(hosts.attempt("control", "pgbaton security renew kafka --now; pgbaton doctor")
                        .output())
                .contains("presents its current certificate");
        hosts.eventually("control", "pgbaton doctor --cluster orders");
        assertThat(
                        hosts.run(
                                "db1",
                                "chmod u-w /etc/pgbaton/credentials; pgbaton doctor || echo status $?; chmod u+w /etc/pgbaton/credentials"))
                .contains("cannot read or renew", "Fix: ", "status 25");
        assertThat(hosts.run("control", "pgbaton support-bundle; unzip -p pgbaton-support.zip"))
                .contains("failover_promote", "pgbaton.bus")
                .doesNotContain(
                        token,
                        "PRIVATE KEY",
                        hosts.run("control", "sed -n 's/.*password=//p' /etc/pgbaton/monitor.properties"));
    }

    private static void assertUpgradeKeepsPrimary(DebianHosts hosts) {
        String state = sql("SELECT pg_postmaster_start_time(), pg_is_in_recovery()");
        String before = hosts.run("db2", state);
        String agent = hosts.run("db2", "cut -d' ' -f1 /var/lib/pgbaton/*/agent.pid");

        hosts.run("db2", "apt install --reinstall ./pgbaton_*.deb");

        hosts.eventually("db2", "test ! -e /proc/" + agent);
        hosts.eventually("control", "pgbaton cluster show orders");
        assertThat(hosts.attempt("db2", "apt remove pgbaton").output()).contains("pgbaton-agent is running");
        assertThat(hosts.run("db2", state)).isEqualTo(before);
    }

    private void assertServerWithDataIsKept(DebianHosts hosts) throws IOException {
        hosts.create("db3");
        hosts.run("db3", "apt install ./pgbaton_*.deb; " + sql("CREATE TABLE kept AS SELECT 1 AS n"));
        String join = "pgbaton join " + token + " --cluster ";
        assertThat(hosts.attempt("db3", join + "orders").output()).contains("contains data");
        String environment = " /etc/postgresql/*/main/environment";
        assertThat(hosts.attempt("db3", "sed -i '1i BUCKET = wal'" + environment + "; " + join + "billing")
                        .output())
                .contains("systemctl edit pgbaton-agent");
        hosts.run("db3", "sed -i 1d" + environment);
        assertThat(hosts.attempt("db3", join + "billing").output()).contains("add --restart");
        hosts.run("db3", join + "billing --restart --dry-run; test ! -e /etc/pgbaton");

        hosts.run(
                "db3",
                "pg_conftool set listen_addresses '*'; pg_conftool set wal_log_hints on; systemctl restart 'postgresql@*'");
        String state = sql("SELECT pg_postmaster_start_time(), pg_is_in_recovery(), n FROM kept");
        String before = hosts.run("db3", state);
        hosts.run("db3", join + "billing");
        assertThat(hosts.run("db3", state)).isEqualTo(before);
    }

    static String sql(String statement) {
        return "sudo -iu postgres psql -XAtc '" + statement + "'";
    }
}
