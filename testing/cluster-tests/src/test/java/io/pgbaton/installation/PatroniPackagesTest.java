package io.pgbaton.installation;

import static io.pgbaton.installation.PackageInstallationTest.sql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.fleet.hosts.HostRequirements;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Follows docs/installation/migrating-from-patroni.md with systemd, TLS and Debian's configuration of Patroni.
@Tag("automation")
class PatroniPackagesTest {

    private static final List<String> SERVERS = List.of("db1", "db2", "db3");
    private static final String PATRONICTL = "patronictl -c /etc/patroni/config.yml ";
    private static final String ADOPT = "pgbaton adopt -f /etc/patroni/config.yml ";
    private static final String CLIENT = "env PGHOST=127.0.0.1 PGPORT=5000 PGUSER=postgres PGPASSWORD=secret ";
    private static final String STREAMING = CLIENT
            + "psql -XAtc \"SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND application_name ~ '^db'\" | grep -x 2";

    @Test
    void adoptsFailsOverAndHandsBack() throws IOException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        try (DebianHosts hosts = new DebianHosts(
                Map.of("control", "10.0.0.5", "db1", "10.0.0.11", "db2", "10.0.0.12", "db3", "10.0.0.13"))) {
            createControlHost(hosts);
            createCluster(hosts);
            String cluster = hosts.run("db1", "ls /usr/lib/postgresql") + "-main";
            adopt(hosts, cluster);
            failOver(hosts, cluster);
            handBack(hosts, cluster);
        }
    }

    private static void createControlHost(DebianHosts hosts) throws IOException {
        hosts.create("control");
        hosts.run("control", """
                apt install --no-install-recommends etcd-server haproxy
                apt install ./pgbaton*.deb
                printf '%s=http://10.0.0.5:2379\\n' ETCD_{LISTEN,ADVERTISE}_CLIENT_URLS >>/etc/default/etcd
                cat >>/etc/haproxy/haproxy.cfg <<END
                listen primary
                    mode tcp
                    bind 127.0.0.1:5000
                    option httpchk
                    http-check expect status 200
                    default-server inter 3s fall 3 rise 2 on-marked-down shutdown-sessions check port 8008
                    server db1 db1:5432
                    server db2 db2:5432
                    server db3 db3:5432
                END
                systemctl restart etcd haproxy
                pgbaton init --host control.example.org
                """);
    }

    private static void createCluster(DebianHosts hosts) throws IOException {
        for (String host : SERVERS) {
            hosts.create(host);
            hosts.run(host, """
                    apt install postgresql
                    apt install --no-install-recommends patroni python3-etcd
                    version=$(ls /usr/lib/postgresql)
                    pg_dropcluster --stop $version main
                    sed "s/@VERSION@/$version/; s/@CLUSTER@/main/; s/@HOSTNAME@/$HOSTNAME/; s/@HOSTIP@/$(hostname -i)/
                        s/@PORT@/5432/; s/@API_PORT@/8008/; s,@DATADIR_BASE@,/var/lib/postgresql,
                        s/@DCS_CONFIG@/etcd3: {host: '10.0.0.5:2379'}/; /@NETWORK@/{s/^#//; s,@NETWORK@,10.0.0.0/24,}
                        s/password:$/password: secret/" /etc/patroni/config.yml.in >/etc/patroni/config.yml
                    systemctl enable --now patroni
                    apt install ./pgbaton_*.deb
                    """);
            hosts.eventually(host, "curl -f http://" + host + ":8008/read-only");
        }
        hosts.eventually("control", STREAMING);
        hosts.run("control", CLIENT + "pgbench -qi -s 3");
    }

    private static void adopt(DebianHosts hosts, String cluster) {
        List<String> before = postmasters(hosts);
        hosts.run(
                "control",
                "systemd-run --unit load --remain-after-exit -p StandardOutput=file:/root/load " + CLIENT
                        + "pgbench -n -c 2 -R 20 -T 3600");
        for (String host : SERVERS) {
            hosts.run(host, ADOPT + "--dry-run");
            String token = hosts.run("control", "pgbaton -q security join " + cluster + " " + host.substring(2));
            hosts.run(host, ADOPT + "--bus control.example.org:8745 --join " + token);
        }
        hosts.run("db1", PATRONICTL + "pause --wait");
        for (String host : SERVERS) {
            hosts.run(host, "systemctl enable --now pgbaton-agent");
            hosts.eventually(host, "journalctl -u pgbaton-agent | grep 'Waiting to listen on health_listen'");
        }
        String dropIn = "/etc/systemd/system/patroni.service.d/10-pgbaton.conf";
        for (String host : SERVERS) {
            hosts.run(host, "systemctl disable --now patroni");
            hosts.run(host, "printf '[Unit]\\nConditionPathExists=!/\\n' | install -Dm644 /dev/stdin " + dropIn);
            hosts.run(host, "systemctl daemon-reload; systemctl start patroni");
            hosts.run(host, "test $(systemctl is-active patroni) = inactive");
        }
        hosts.run("db2", "umask 077; echo " + hosts.run("control", "pgbaton -q token create --role admin") + " >token");
        hosts.run(
                "db2",
                "pgbaton adopt --finish --failover-url https://control.example.org:8741 --credentials /etc/pgbaton/credentials --token-file token");
        hosts.eventually("db1", sql("SELECT bool_and(active) FROM pg_replication_slots") + " | grep -x t");
        awaitHealthy(hosts, cluster);
        hosts.run("control", "systemctl kill -s ALRM load");
        hosts.eventually("control", "grep 'failed transactions: 0 ' load");
        assertThat(hosts.run("control", "cat load")).doesNotContain("error", "abort");
        assertThat(postmasters(hosts)).isEqualTo(before);
    }

    private static void failOver(DebianHosts hosts, String cluster) throws IOException {
        hosts.powerOff("db1");
        awaitWrite(hosts);
        hosts.boot("db1");
        hosts.eventually("control", STREAMING);
        awaitHealthy(hosts, cluster);
    }

    private static void handBack(DebianHosts hosts, String cluster) {
        List<String> before = postmasters(hosts);
        boolean secondLeads =
                hosts.run("db2", sql("SELECT pg_is_in_recovery()")).equals("f");
        List<String> order = secondLeads ? List.of("db2", "db3", "db1") : List.of("db3", "db2", "db1");
        hosts.run("control", "pgbaton cluster detach " + cluster);
        for (String host : order) {
            hosts.eventually(host, "test -s /var/lib/pgbaton/*/detached");
            hosts.run(
                    host,
                    "rm /etc/systemd/system/patroni.service.d/10-pgbaton.conf; systemctl daemon-reload; systemctl disable --now pgbaton-agent; systemctl enable --now patroni");
            hosts.eventually(host, "curl -f http://" + host + ":8008/read-only");
        }
        hosts.eventually("db1", PATRONICTL + "list | grep '" + order.getFirst() + ".*Leader'");
        hosts.run("db1", PATRONICTL + "resume --wait");
        hosts.eventually("control", "pgbaton cluster remove " + cluster);
        hosts.eventually(
                order.getFirst(),
                sql("SELECT slot_name, active FROM pg_replication_slots") + " | xargs | grep -x 'db.|t db.|t'");
        awaitWrite(hosts);
        assertThat(postmasters(hosts)).isEqualTo(before);
    }

    private static void awaitWrite(DebianHosts hosts) {
        hosts.eventually("control", CLIENT + "pgbench -n -t 1");
    }

    private static void awaitHealthy(DebianHosts hosts, String cluster) {
        hosts.eventually("control", "pgbaton cluster show " + cluster + " && pgbaton cluster what-if " + cluster);
    }

    private static List<String> postmasters(DebianHosts hosts) {
        return SERVERS.stream()
                .map(host -> hosts.run(host, "head -n 1 /var/lib/postgresql/*/main/postmaster.pid"))
                .toList();
    }
}
