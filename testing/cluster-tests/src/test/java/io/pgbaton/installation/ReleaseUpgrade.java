package io.pgbaton.installation;

import static io.pgbaton.installation.PackageInstallationTest.sql;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/// Installs the packages of the previous release, and upgrades them.
record ReleaseUpgrade(DebianHosts hosts) {

    private static final String READ_KEY =
            "sudo -iu postgres psql -c 'SET ROLE pgbaton' -c \"SELECT length(pg_read_binary_file(current_setting('ssl_key_file')))\"";
    private static final String LOADED = sql("SELECT pg_conf_load_time()");

    void installPreviousRelease() {
        for (String host : ControlPlane.FIRST_HOSTS) {
            DebianHosts.locally("install -Dt " + hosts.home(host) + "/previous "
                    + System.getProperty("pgbaton.upgrade.from") + "/../packages/*.deb");
        }
        new ControlPlane(hosts).installFleet("./previous");
    }

    void upgrade() {
        OrdersCluster orders = new OrdersCluster(hosts);
        orders.awaitHealthy("control");
        hosts.run("db1", READ_KEY);
        assertThat(hosts.fails("db2", "runuser -u nobody -- psql --version")).contains("Invalid data directory");
        String before = orders.state();
        String events =
                "sudo -u pgbaton-history env -C / psql -h /run/pgbaton-history -p 8744 -XAtc 'SELECT event_id FROM repmgr.events' pgbaton";
        List<String> history = hosts.run("control", events).lines().toList();

        hosts.run("control", "apt install ./pgbaton*.deb");
        for (String host : OrdersCluster.SERVERS.reversed()) {
            orders.awaitHealthy("control");
            assertThat(hosts.run(host, "apt install ./pgbaton_*.deb")).contains("runs the new version");
        }

        assertThat(orders.state()).isEqualTo(before);
        assertThat(hosts.run("control", events).lines()).isNotEmpty().containsAll(history);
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
