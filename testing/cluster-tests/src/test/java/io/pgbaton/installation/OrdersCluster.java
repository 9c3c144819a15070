package io.pgbaton.installation;

import static io.pgbaton.installation.PackageInstallationTest.sql;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/// The cluster `orders` on `db1` and `db2`, with a client on `db2` that keeps writing.
record OrdersCluster(DebianHosts hosts) {

    static final List<String> SERVERS = List.of("db1", "db2");

    void startWriter() {
        hosts.run(primary(), """
                sudo -iu postgres pgbench -qi -s 3
                sudo -iu postgres psql -c "CREATE USER app PASSWORD 'app'; CREATE TABLE writes (id serial); GRANT ALL ON writes, writes_id_seq TO app"
                """);
        for (String host : SERVERS) {
            hosts.run(
                    host,
                    "echo host all app samenet scram-sha-256 >>$(" + sql("SHOW hba_file") + "); "
                            + sql("SELECT pg_reload_conf()"));
        }
        hosts.run("db2", """
                touch acknowledged failed
                echo 'psql=$(echo /usr/lib/postgresql/*/bin/psql)
                while sleep 0.5; do
                    $psql "host=db1,db2 user=app password=app dbname=postgres target_session_attrs=read-write" \\
                        -XAtqc "INSERT INTO writes DEFAULT VALUES RETURNING id" >>/root/acknowledged 2>>/root/failed
                done' >writer
                systemd-run --unit writer sh /root/writer
                """);
        awaitWrites();
    }

    void awaitWrites() {
        awaitWrites(4);
    }

    /// The client writes at most twice per second.
    void awaitWrites(int count) {
        int expected = Integer.parseInt(hosts.run("db2", "wc -l <acknowledged")) + count;
        hosts.eventually("db2", "test $(wc -l <acknowledged) -ge " + expected);
    }

    /// Returns a text that changes with every restart, promotion and failed write.
    String state() {
        awaitWrites();
        return SERVERS.stream()
                        .map(host -> hosts.run(host, sql("SELECT pg_postmaster_start_time(), pg_is_in_recovery()")))
                        .toList()
                + hosts.run("db2", "wc -l <failed");
    }

    String primary() {
        return hosts.run("db1", sql("SELECT pg_is_in_recovery()")).equals("f") ? "db1" : "db2";
    }

    void awaitHealthy(String control) {
        hosts.eventually(control, "pgbaton cluster show orders && pgbaton cluster what-if orders");
    }

    /// Kills the primary, and checks the failover, its entry in the history and the acknowledged writes.
    void crashAndRecover(String control) {
        String promotions =
                "pgbaton cluster event orders --all --csv >events; grep -c ,failover_promote, events || true";
        hosts.eventually(control, promotions);
        awaitHealthy(control);
        int before = Integer.parseInt(hosts.run(control, promotions));
        String crashed = primary();
        String successor = crashed.equals("db1") ? "db2" : "db1";
        hosts.run(crashed, "kill -9 $(head -n 1 /var/lib/postgresql/*/main/postmaster.pid)");
        hosts.eventually(successor, sql("SELECT pg_is_in_recovery()") + " | grep -x f");
        awaitWrites();
        hosts.eventually(control, "test $(" + promotions + ") -gt " + before);
        awaitHealthy(control);
        List<String> acknowledged = hosts.run("db2", "cat acknowledged").lines().toList();
        assertThat(hosts.run(successor, sql("TABLE writes")).lines()).containsAll(acknowledged);
    }
}
