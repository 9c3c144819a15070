package io.pgbaton.installation;

import static io.pgbaton.installation.PackageInstallationTest.sql;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/// Installs the packages of an earlier commit, which `./verify` has built, and follows docs/operations/upgrades.md.
record ReleaseUpgrade(DebianHosts hosts, String commit) {

    private static final String READ_KEY =
            "sudo -iu postgres psql -c 'SET ROLE pgbaton' -c \"SELECT length(pg_read_binary_file(current_setting('ssl_key_file')))\"";
    private static final String LOADED = sql("SELECT pg_conf_load_time()");
    private static final String EVENTS =
            "sudo -u pgbaton-history env -C / psql -h /run/pgbaton-history -p 8744 -XAtc 'SELECT event_id FROM repmgr.events' pgbaton";

    void installPreviousRelease() {
        ControlPlane.FIRST_HOSTS.forEach(this::copyPackages);
        new ControlPlane(hosts).installFleet("./previous");
    }

    void growWithPreviousRelease() throws IOException {
        for (String host : ControlPlane.HOSTS.subList(1, 3)) {
            hosts.create(host);
            copyPackages(host);
            hosts.run(host, "apt install ./previous/pgbaton*.deb");
        }
        new ControlPlane(hosts).grow();
    }

    private void copyPackages(String host) {
        DebianHosts.locally("install -Dt " + hosts.home(host) + "/previous target/release-" + commit
                + "/distribution/target/packages/*.deb");
    }

    /// No server may restart or change its role, no write may fail, and no event may be lost.
    void upgrade(List<String> controlHosts) {
        OrdersCluster orders = new OrdersCluster(hosts);
        orders.awaitHealthy("control");
        String before = orders.state();
        List<String> history = hosts.run("control", EVENTS).lines().toList();

        for (String host : controlHosts) {
            hosts.run(host, "apt install ./pgbaton*.deb");
            hosts.eventually(host, "pgbaton service status");
        }
        // The test of the growth needs a single broker that is still running the previous release.
        if (controlHosts.size() > 1) {
            restartBrokers(controlHosts);
        }
        for (String host : OrdersCluster.SERVERS.reversed()) {
            orders.awaitHealthy("control");
            assertThat(hosts.run(host, "apt install ./pgbaton_*.deb")).contains("runs the new version");
        }

        assertThat(orders.state()).isEqualTo(before);
        assertThat(history).isNotEmpty();
        assertThat(hosts.run("control", EVENTS).lines()).containsAll(history);
    }

    private void restartBrokers(List<String> controlHosts) {
        for (String host : controlHosts) {
            hosts.run(host, "systemctl restart pgbaton-kafka");
            new ControlPlane(hosts).awaitRedundancy(host);
        }
    }

    /// Shows the faults of 0.2.0 that [#assertRepaired] expects to be gone.
    void assertFaulty() {
        new OrdersCluster(hosts).awaitHealthy("control");
        hosts.run("db1", READ_KEY);
        assertThat(hosts.fails("db2", "runuser -u nobody -- psql --version")).contains("Invalid data directory");
    }

    void assertRepaired() {
        hosts.run("db2", "runuser -u nobody -- psql --version");
        assertThat(hosts.fails("db1", READ_KEY)).contains("absolute path not allowed");
        assertThat(hosts.fails(
                        "db1", "sudo -iu postgres psql -c 'SET ROLE pgbaton' -c 'ALTER SYSTEM RESET restore_command'"))
                .contains("permission denied");
        assertThat(hosts.run("db1", "systemctl show -P RequiresMountsFor pgbaton-agent"))
                .contains("/var/lib/postgresql/");
        String loaded = hosts.run("db2", LOADED);
        assertThat(hosts.run("db2", "systemctl reload postgresql; " + LOADED)).isNotEqualTo(loaded);
        hosts.eventually("control", "apt-mark showmanual | grep postgresql-1");
        hosts.eventually("control", "pgbaton service status >status 2>&1; ! grep flush.messages status");

        // After a Java update, the helper on disk refuses the running JVM.
        hosts.run("db2", "cd /opt/pgbaton/runtime/lib; mv jspawnhelper kept; cp /bin/false jspawnhelper");
        hosts.run("control", "pgbaton node service --cluster orders --node-id 2 --action=reload");
        hosts.run("db2", "cd /opt/pgbaton/runtime/lib; mv kept jspawnhelper");
    }
}
