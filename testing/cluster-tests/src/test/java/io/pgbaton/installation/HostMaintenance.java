package io.pgbaton.installation;

import static io.pgbaton.installation.PackageInstallationTest.sql;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Routine maintenance of the primary `db1` and the standby `db2`, while a client on `control` keeps writing. The
/// system property `pgbaton.rounds` repeats it.
record HostMaintenance(DebianHosts hosts) {

    private static final List<String> SERVERS = List.of("db1", "db2");
    private static final int ROUNDS = Integer.getInteger("pgbaton.rounds", 1);

    /// Long enough for the monitor to open its findings about the missing node.
    private static final Duration SLOW_REBOOT = Duration.ofSeconds(150);

    /// Longer than a node that has returned inhibits its findings.
    private static final Duration LATEST_PAGE = Duration.ofSeconds(150);

    private static final String STARTED = sql("SELECT pg_postmaster_start_time(), pg_is_in_recovery()");
    private static final String WRITER = """
            echo 'while sleep 0.2; do
                psql "host=db1,db2 user=app password=app dbname=postgres target_session_attrs=read-write connect_timeout=2 tcp_user_timeout=3000" \\
                    -XAtqc "INSERT INTO writes DEFAULT VALUES RETURNING id" >>/root/acknowledged
            done' >writer
            systemd-run --unit writer sh /root/writer
            """;

    void assertCausesNoOutage() throws IOException {
        startWriter();
        hosts.run("db1", "apt install needrestart");
        try (Pager pager = new Pager(hosts)) {
            for (int round = 0; round < ROUNDS; round++) {
                updateOpenSsl();
                rebootInTurn(round == 0 ? SLOW_REBOOT : Duration.ZERO);
            }
            writeFor(LATEST_PAGE);
            assertThat(pager.pages()).isEmpty();
        }
        for (int round = 0; round < ROUNDS; round++) {
            restartDuringPause();
            rebootWithoutKafka();
        }
        detachAndAttach();
        rebootWhileDetached();
        hosts.run("control", "systemctl stop writer");
        assertThat(hosts.run("db1", sql("TABLE writes")).lines())
                .containsAll(hosts.run("control", "cat acknowledged").lines().toList());
    }

    private void startWriter() {
        hosts.run(
                "db1",
                "sudo -iu postgres psql -c \"CREATE USER app PASSWORD 'app'; CREATE TABLE writes (id uuid DEFAULT gen_random_uuid()); GRANT ALL ON writes TO app\"");
        for (String host : SERVERS) {
            hosts.run(
                    host,
                    "echo host all app samenet scram-sha-256 >>$(" + sql("SHOW hba_file") + "); "
                            + sql("SELECT pg_reload_conf()"));
        }
        hosts.run("control", WRITER);
        awaitWrites();
    }

    private void updateOpenSsl() {
        String before = hosts.run("db1", STARTED);
        String output =
                hosts.run("db1", "cd /usr/lib/*-linux-gnu; cp libssl.so.3 new; mv new libssl.so.3; needrestart -r a");
        assertThat(output).containsSubsequence("deferred", "pgbaton-agent");
        assertThat(hosts.attempt("db1", "pgbaton doctor").output()).contains("a restart is due", "libssl.so.3");
        assertThat(hosts.run("db1", STARTED)).isEqualTo(before);
    }

    private void rebootInTurn(Duration firstDowntime) throws IOException {
        String failures =
                "pgbaton cluster event --cluster orders --all --csv >events; grep -c ,failover_started, events || true";
        String before = hosts.run("control", failures);
        for (String host : SERVERS) {
            hosts.shutDown(host);
            writeFor(host.equals("db1") ? firstDowntime : Duration.ZERO);
            hosts.boot(host);
            awaitHealthy();
        }
        assertThat(hosts.run("control", failures)).isEqualTo(before);
        assertThat(hosts.run("db1", STARTED)).endsWith("|f");
    }

    private void restartDuringPause() {
        hosts.run("control", "pgbaton service pause --cluster orders");
        hosts.run("db1", "systemctl restart pgbaton-agent");
        awaitWrites();
        assertThat(hosts.run("db1", STARTED)).endsWith("|f");
        hosts.run("control", "pgbaton service unpause --cluster orders");
        awaitHealthy();
    }

    private void rebootWithoutKafka() throws IOException {
        String before = hosts.run("db1", STARTED);
        hosts.run("control", "systemctl stop pgbaton-kafka");
        hosts.shutDown("db2");
        // These writes take longer than a lease.
        awaitWrites(30);
        hosts.boot("db2");
        awaitStreaming();
        assertThat(hosts.run("db1", STARTED)).isEqualTo(before);

        hosts.shutDown("db1");
        hosts.boot("db1");
        awaitWrites();
        awaitStreaming();
        assertThat(hosts.attempt("db1", "pgbaton node status --local").output()).contains("Role: primary");
        String resumed = hosts.run("db1", STARTED);
        hosts.run("control", "systemctl start pgbaton-kafka");
        hosts.eventually("db1", "grep '^bus=[1-9]' /var/lib/pgbaton/*/lease");
        awaitHealthy();
        assertThat(hosts.run("db1", STARTED)).isEqualTo(resumed);
    }

    private void detachAndAttach() {
        List<String> before = startTimes();
        hosts.run("control", "pgbaton cluster detach orders");
        for (String host : SERVERS) {
            hosts.eventually(host, "test -s /var/lib/pgbaton/*/detached");
            hosts.run(host, "systemctl disable --now pgbaton-agent");
        }
        awaitWrites(30);
        awaitStreaming();
        SERVERS.forEach(host -> hosts.run(host, "systemctl enable --now pgbaton-agent"));
        hosts.eventually("control", "pgbaton cluster attach orders");
        awaitHealthy();
        awaitWrites(30);
        assertThat(startTimes()).isEqualTo(before);
    }

    private void rebootWhileDetached() throws IOException {
        hosts.run("control", "pgbaton cluster detach orders");
        hosts.run("db1", "systemctl is-active 'postgresql-detached-*.service' | grep -x active");
        hosts.run("db1", "systemctl stop 'postgresql-detached-*.scope'");
        assertThat(hosts.run("db1", "/usr/lib/postgresql/*/bin/pg_controldata /var/lib/postgresql/*/main"))
                .containsPattern("state: +shut down");
        hosts.shutDown("db1");
        hosts.boot("db1");
        awaitWrites();
        awaitStreaming();
        hosts.eventually("control", "pgbaton cluster attach orders");
        awaitHealthy();
        assertThat(hosts.run("db1", STARTED)).endsWith("|f");
    }

    private List<String> startTimes() {
        return SERVERS.stream().map(host -> hosts.run(host, STARTED)).toList();
    }

    private void writeFor(Duration time) {
        Instant end = Instant.now().plus(time);
        do {
            awaitWrites();
        } while (Instant.now().isBefore(end));
    }

    private void awaitWrites() {
        awaitWrites(3);
    }

    private void awaitWrites(int count) {
        int before = Integer.parseInt(hosts.run("control", "touch acknowledged; wc -l <acknowledged"));
        hosts.eventually("control", "test $(wc -l <acknowledged) -ge " + (before + count));
    }

    private void awaitStreaming() {
        hosts.eventually("db2", sql("SELECT status FROM pg_stat_wal_receiver") + " | grep -x streaming");
    }

    private void awaitHealthy() {
        hosts.eventually("control", "pgbaton cluster show orders && pgbaton cluster what-if orders");
    }
}
