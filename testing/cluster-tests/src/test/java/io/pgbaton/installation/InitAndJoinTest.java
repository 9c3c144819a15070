package io.pgbaton.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.hosts.HostRequirements;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sets up a fleet with `init`, `token join` and `join`. Every server starts from the files that they write.
@Tag("features")
class InitAndJoinTest {
    private static final Map<String, String> ADDRESSES =
            Map.of("control", "10.0.0.5", "db1", "10.0.0.11", "db2", "10.0.0.12", "db3", "10.0.0.13");

    private final PostgresBinaries postgres = PostgresBinaries.find();

    @Test
    void createsPrimaryAndStreamingStandby() throws IOException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        try (NamespaceHosts hosts = new NamespaceHosts(ADDRESSES)) {
            for (String host : ADDRESSES.keySet()) {
                hosts.create(host);
            }
            assertThat(hosts.run("control", "pgbaton --version"))
                    .startsWith("pgbaton ")
                    .hasLineCount(1);

            String init = hosts.run("control", "pgbaton init --host control --pg-bindir " + postgres.directory());
            assertThat(init).contains("https://control:8742/login#code=");
            assertThat(hosts.run("control", "cat /etc/needrestart/conf.d/pgbaton.conf"))
                    .contains("pgbaton-kafka");
            assertThat(hosts.run("db1", join(init))).contains("done: register this node as the primary");
            assertThat(hosts.run("db1", "ls $(sed -n 's/ {$//p' /etc/logrotate.d/pgbaton)"))
                    .endsWith("/postgresql.log");
            String started = hosts.run("db1", sql("SELECT pg_postmaster_start_time()"));
            String token = hosts.run("control", "pgbaton token join --cluster orders --nodes 1");
            assertThat(hosts.run("db2", join(token) + " --host db2")).contains("done: clone the primary");

            // Both servers have the same path, and each agent sees the other host's processes.
            assertThat(hosts.run("db1", sql("SELECT pg_postmaster_start_time()")))
                    .isEqualTo(started);
            hosts.run("db1", sql("CREATE TABLE t AS SELECT 42"));
            await().atMost(Duration.ofMinutes(2))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertStreaming(hosts));
            if (postgres.directory().startsWith("/usr/lib/postgresql")) {
                assertDebianServerIsProtected(hosts);
            }
        }
    }

    private void assertDebianServerIsProtected(NamespaceHosts hosts) {
        String token = hosts.run("control", "pgbaton token join --cluster billing --nodes 1");
        hosts.run("db3", join(token).replace("orders --data-directory /var/lib/pgsql/data", "billing"));
        assertThat(hosts.run("db3", "cat /var/log/postgresql/*-main.log")).contains("ready to accept connections");

        String upgrade = "pg_upgradecluster $(ls /etc/postgresql) main 2>&1 || true";
        assertThat(hosts.run("db3", upgrade)).contains("cluster is disabled");
        hosts.run("db3", "sed -i s/^disabled/manual/ /etc/postgresql/*/main/start.conf; pgbaton node repair");
        assertThat(hosts.run("db3", upgrade)).contains("cluster is disabled");
    }

    private void assertStreaming(NamespaceHosts hosts) {
        assertThat(hosts.run("db2", sql("TABLE t"))).isEqualTo("42");
        assertThat(hosts.run("db2", sql("SELECT status FROM pg_stat_wal_receiver")))
                .isEqualTo("streaming");
        assertThat(hosts.run("control", "pgbaton cluster show orders"))
                .containsIgnoringWhitespaces(
                        "orders-1 | primary | * running |", "orders-2 | standby | running | orders-1 |");
    }

    /// Returns the command that joins with the token in `output`.
    private String join(String output) {
        Matcher token = Pattern.compile("pgbaton-join\\.\\S+").matcher(output);
        assertThat(token.find()).as(output).isTrue();
        return "pgbaton join " + token.group() + " --cluster orders --data-directory /var/lib/pgsql/data --pg-bindir "
                + postgres.directory();
    }

    private String sql(String statement) {
        return "runuser -u postgres -- " + postgres.program("psql") + " -XAtc '" + statement + "'";
    }
}
