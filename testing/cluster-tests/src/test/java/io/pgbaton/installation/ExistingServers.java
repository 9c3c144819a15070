package io.pgbaton.installation;

import static io.pgbaton.installation.PackageInstallationTest.sql;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/// A primary on `db3` and its standby on `db4`, with their own TLS certificate and a replication slot. `db4`
/// installs the RPM with dnf.
record ExistingServers(DebianHosts hosts) {

    private static final List<String> SERVERS = List.of("db3", "db4");
    private static final String STARTED = sql("SELECT pg_postmaster_start_time()");
    private static final String DNF =
            "dnf -y --releasever=1 --repofrompath pgbaton,http://control:8080 --setopt pgbaton.repo_gpgcheck=1 --setopt pgbaton.gpgcheck=0 --setopt pgbaton.gpgkey=http://control:8080/key.asc ";

    void prepare() throws IOException {
        for (String host : SERVERS) {
            hosts.create(host);
            hosts.run(host, "apt install postgresql");
        }
        hosts.run("db3", """
                apt install ./pgbaton_*.deb
                openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=billing -addext subjectAltName=DNS:db3,DNS:db4 -keyout own.key -out own.crt
                """);
        DebianHosts.locally("cp " + hosts.home("db3") + "/own.* " + hosts.home("db4"));
        SERVERS.forEach(host -> hosts.run(host, """
                install -o postgres -m 600 own.* /etc/ssl
                pg_conftool set ssl_cert_file /etc/ssl/own.crt
                pg_conftool set ssl_key_file /etc/ssl/own.key
                pg_conftool set listen_addresses '*'
                pg_conftool set wal_log_hints on
                sed -i '$a host replication,all postgres samenet trust' /etc/postgresql/*/main/pg_hba.conf
                systemctl restart 'postgresql@*'
                """));
        hosts.run("db3", "sudo -iu postgres pgbench -qi");
        hosts.run("db4", """
                data=$(echo /var/lib/postgresql/*/main)
                systemctl stop 'postgresql@*'
                rm -r $data
                sudo -iu postgres pg_basebackup -h db3 -c fast -R -C -S former -D $data
                systemctl restart postgresql
                apt install --no-install-recommends dnf rpm
                """);
        hosts.run("db4", download("pgbaton") + "rpm -i --force-debian --nodeps pgbaton.rpm");
    }

    /// Debian's RPM database lacks /bin/sh, so dnf only verifies the metadata and locates the package.
    private static String download(String name) {
        return "curl -fsSo " + name + ".rpm $(" + DNF + "-q repoquery --location " + name + " | tail -n 1); ";
    }

    void join() {
        List<String> before =
                SERVERS.stream().map(host -> hosts.run(host, STARTED)).toList();
        String join = "pgbaton join " + hosts.run("control", "pgbaton -q token join --cluster billing")
                + " --cluster billing";
        String ownTls = join + " --server-ca /etc/ssl/own.crt";
        assertThat(hosts.fails("db4", join)).contains("join its primary first");
        assertThat(hosts.fails("db3", join)).contains("--server-ca");
        assertThat(hosts.fails("db3", ownTls)).contains("does not match host name");

        SERVERS.forEach(host -> hosts.run(host, ownTls + " --host " + host));

        assertThat(SERVERS.stream().map(host -> hosts.run(host, STARTED))).isEqualTo(before);
        assertThat(hosts.run("db3", sql("SELECT slot_name FROM pg_replication_slots")))
                .doesNotContain("former");
        assertThat(hosts.attempt("db3", "pgbaton doctor").output()).contains("runs in the operating system's unit");
        hosts.eventually("control", "pgbaton standby switchover --cluster billing --dry-run");
        hosts.run("control", "pgbaton standby switchover --cluster billing");
        hosts.run(
                "db3",
                "psql 'host=db4 user=postgres sslmode=verify-full sslrootcert=own.crt' -c 'DELETE FROM pgbench_tellers'");
    }

    void assertRpmScripts() {
        hosts.eventually("control", "pgbaton cluster show billing");
        String before = hosts.run("db4", STARTED);
        assertThat(hosts.run("db4", "rpm --reinstall --force-debian --nodeps pgbaton.rpm"))
                .contains("runs the new version")
                .doesNotContain("pgbaton-aot");
        assertThat(hosts.fails("db4", "rpm -e --force-debian pgbaton")).contains("pgbaton-agent is running");
        assertThat(hosts.run("db4", STARTED)).isEqualTo(before);
        hosts.run("db4", download("pgbaton-server") + """
                rpm -i --force-debian --nodeps pgbaton-server.rpm
                id pgbaton-failover
                pgbaton-failover --check-config
                rpm -e --force-debian pgbaton-server
                """);
        hosts.run("db4", "systemctl stop pgbaton-agent; rpm -e --force-debian pgbaton; test ! -e /opt/pgbaton/bin");
    }
}
