package io.pgbaton.installation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/// Runs the collection's example on `control`, over SSH and with a signed repository.
record AnsibleFleet(DebianHosts hosts) {

    private static final List<String> HOSTS = List.of("control", "db1", "db2");
    private static final String PLAY =
            "LC_ALL=C.UTF-8 ANSIBLE_PIPELINING=1 ansible-playbook -i ansible/examples/inventory.yml -e pgbaton_repository=http://control:8080 pgbaton.fleet.";

    void prepare() throws IOException {
        for (String host : HOSTS) {
            hosts.create(host);
            // The hosts cannot reach Debian's mirror, so everything else is installed first.
            hosts.run(
                    host,
                    "apt install --no-install-recommends python3-apt openssh-server "
                            + (host.equals("control") ? "ansible-core" : "")
                            + "; apt install postgresql; : >/etc/apt/sources.list");
        }
        String key = hosts.run(
                "control",
                "ssh-keygen -qt ed25519 -N '' -f .ssh/id_ed25519; ssh-keyscan {control,db1,db2}.example.org >.ssh/known_hosts 2>/dev/null; cat .ssh/*.pub");
        HOSTS.forEach(host -> hosts.run(host, "echo " + key + " >.ssh/authorized_keys"));
        publish("""
                mkdir -m 700 $GNUPGHOME $home/repository
                gpg --batch --passphrase '' --quick-generate-key test@example.org rsa2048 sign 1d
                cp -r distribution/src/ansible $home
                gpg --armor --export | tee $home/repository/key.asc >$home/ansible/examples/pgbaton-release.asc
                cp distribution/target/packages/*.{deb,rpm} $home/repository
                """);
        hosts.run(
                "control",
                "systemd-run python3 -m http.server -d /root/repository 8080; LC_ALL=C.UTF-8 ansible-galaxy collection install ./ansible");
        hosts.run("db2", """
                data=$(echo /var/lib/postgresql/*/main)
                systemctl stop 'postgresql@*'
                mv $data /volume
                mkdir -m 700 $data /volume/lost+found
                mount --bind /volume $data
                systemctl restart postgresql
                """);
    }

    private void publish(String script) {
        DebianHosts.locally(
                "home=" + hosts.home("control") + "; export GNUPGHOME=$home/g; trap 'gpgconf --kill all' EXIT\n"
                        + script + "scripts/index-packages test@example.org $home/repository");
    }

    void install() {
        hosts.run("control", PLAY + "install");
        assertThat(hosts.run("control", PLAY + "install")).contains("changed=0").doesNotContainPattern("changed=[1-9]");
        OrdersCluster orders = new OrdersCluster(hosts);
        orders.startWriter();
        orders.crashAndRecover("control");
        assertThat(hosts.attempt("control", "pgbaton doctor --production").output())
                .contains("voters in three locations", "fewer than three control hosts", "there are no subscriptions");
    }

    void upgrade() {
        OrdersCluster orders = new OrdersCluster(hosts);
        String before = orders.state();
        publish("""
                for package in distribution/target/packages/*.deb; do
                    dpkg-deb -R $package $home/unpacked
                    sed -i 's/^Version: .*/&+1/; s/(= [^)]*/&+1/' $home/unpacked/DEBIAN/control
                    dpkg-deb -Znone -b $home/unpacked $home/repository
                    rm -r $home/unpacked
                done
                """);

        hosts.run("control", PLAY + "upgrade");

        HOSTS.forEach(
                host -> assertThat(hosts.run(host, "dpkg-query -W pgbaton")).endsWith("+1"));
        assertThat(hosts.run("control", PLAY + "upgrade")).contains("changed=0").doesNotContainPattern("changed=[1-9]");
        assertThat(orders.state()).isEqualTo(before);
    }
}
