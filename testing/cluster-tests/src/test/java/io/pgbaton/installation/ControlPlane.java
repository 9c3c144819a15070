package io.pgbaton.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.json.Placement;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/// Follows docs/installation/control-hosts.md and docs/operations/backup.md.
record ControlPlane(DebianHosts hosts) {

    static final List<String> FIRST_HOSTS = List.of("control", "db1", "db2");
    static final List<String> HOSTS = List.of("control", "control2", "control3");

    private static final String INSTALL = "apt install ./pgbaton*.deb";
    private static final int WEBHOOK_PORT = 9000;
    private static final Placement PLACEMENT = new Placement(Topic.DEFAULT_PARTITIONS);

    private static String join(String host, String token) {
        return "pgbaton init --host " + host + ".example.org --join " + token;
    }

    /// Polls slowly, because all hosts share this machine's CPUs with a broker that is catching up.
    void awaitRedundancy(String host) {
        await().atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(15))
                .untilAsserted(() -> hosts.run(host, "pgbaton control show"));
    }

    /// Sets up one control host and the cluster `orders` with its writer, from the packages in `directory`.
    void installFleet(String directory) {
        hosts.run("control", "apt install " + directory + "/pgbaton*.deb; pgbaton init --host control.example.org");
        String token = hosts.run("control", "pgbaton -q token join");
        OrdersCluster.SERVERS.forEach(host -> hosts.run(
                host, "apt install " + directory + "/pgbaton_*.deb; pgbaton join " + token + " --cluster orders"));
        new OrdersCluster(hosts).startWriter();
    }

    void installWithoutClusters() throws IOException {
        hosts.create("control");
        installOnNewHosts();
        hosts.run("control", INSTALL + "; pgbaton init --host control.example.org");
        joinNewHosts(hosts.run("control", "pgbaton -q control invite"));
    }

    private void joinNewHosts(String token) {
        hosts.run("control2", join("control2", token));
        // The first host restarts its monitor and notifier, and all hosts share this machine's CPUs.
        hosts.eventually("control", "systemctl start pgbaton-renew; curl -fsk https://localhost:8742/q/health/ready");
        hosts.run("control3", join("control3", token));
        awaitRedundancy("control");
    }

    void installOnNewHosts() throws IOException {
        for (String host : HOSTS.subList(1, 3)) {
            hosts.create(host);
            assertThat(hosts.run(host, INSTALL))
                    .as("the packaged caches are valid")
                    .doesNotContain("pgbaton-aot");
        }
    }

    void grow() {
        OrdersCluster orders = new OrdersCluster(hosts);
        orders.awaitHealthy("control");
        String before = orders.state();
        String expiring = hosts.run("control", "pgbaton -q control invite --for 1s");
        String token = hosts.run("control", "pgbaton -q control invite");

        hosts.eventually("control2", join("control2", expiring) + " --dry-run 2>&1 | grep 'the token expired'");
        assertThat(hosts.fails("control2", join("db1", token))).contains("does not lead to this host");
        hosts.run("control2", "test ! -e /etc/pgbaton");
        hosts.run(
                "control2",
                join("control2", token)
                        + " >log & timeout 120 sh -c 'until grep -q \"done: start Kafka\" log; do sleep 0.1; done'; kill -9 $!");
        joinNewHosts(token);

        assertThat(hosts.run("control3", join("control3", token))).contains("already set up");
        assertThat(orders.state()).isEqualTo(before);
    }

    /// The host that admits the node does not read the new cluster's heartbeats.
    void createClusterOfAnotherOwner(String host) throws IOException {
        hosts.create(host);
        hosts.run(host, "apt install ./pgbaton_*.deb");
        String ownership = hosts.run(
                "control",
                "curl -fsS --cacert /etc/pgbaton/security/person-admin/fleet.crt -H \"Authorization: Bearer $(pgbaton -q token create tester --role viewer)\" https://control.example.org:8741/api/v1/ownership");
        List<Integer> owned = JsonCodec.mapper()
                .readTree(ownership)
                .required("assigned")
                .valueStream()
                .map(JsonNode::asInt)
                .toList();
        String cluster = IntStream.range(0, 100)
                .mapToObj(number -> "billing" + number)
                .filter(name -> !owned.contains(PLACEMENT.partitionOf(name.getBytes(StandardCharsets.UTF_8))))
                .findFirst()
                .orElseThrow();

        String token = hosts.run("control", "pgbaton -q token join");

        assertThat(hosts.run(host, "pgbaton join " + token + " --cluster " + cluster))
                .contains("done: check that this node is the primary");
        assertThat(hosts.fails(
                        "control",
                        "pgbaton cluster what-if " + cluster + " --failover-url https://control.example.org:8741"))
                .contains("Another failover service instance owns");
    }

    /// Checks every service while `lost` is powered off, then boots it again. Call [#subscribe] first.
    void lose(String lost) throws IOException {
        OrdersCluster orders = new OrdersCluster(hosts);
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer receiver = hosts.networkOf("db2")
                .namespace()
                .call(() -> Pager.listen(new InetSocketAddress(WEBHOOK_PORT), received));
        try {
            String survivor = HOSTS.get((HOSTS.indexOf(lost) + 1) % HOSTS.size());
            String before = orders.state();
            hosts.powerOff(lost);
            hosts.eventually(survivor, "pgbaton cluster label orders lost=" + lost);
            assertThat(orders.state()).isEqualTo(before);

            orders.crashAndRecover(survivor);

            await().atMost(Duration.ofMinutes(4))
                    .untilAsserted(() -> assertThat(received)
                            .anyMatch(body -> body.contains("failover_promote") && body.contains("\"orders\"")));
            hosts.eventually("db1", "pgbaton security renew --now --folder /etc/pgbaton/credentials");
            assertThat(hosts.attempt("db1", "pgbaton doctor").output()).contains("monitor service: ready");
            hosts.eventually(
                    survivor,
                    "cd /etc/pgbaton/security/person-admin; curl -fsS --cacert fleet.crt -H \"Authorization: Bearer $(pgbaton -q token create tester --role viewer)\" https://"
                            + survivor + ".example.org:8742/clusters/orders | grep orders");
            assertThat(hosts.fails(survivor, "pgbaton control show")).contains(lost + ".example.org does not vote");
            hosts.boot(lost);
            awaitRedundancy(survivor);
        } finally {
            receiver.stop(0);
        }
    }

    /// Reboots one host at a time. No server may restart or change its role, and no write may fail.
    void restartInTurn() throws IOException {
        OrdersCluster orders = new OrdersCluster(hosts);
        String before = orders.state();
        for (String host : HOSTS) {
            hosts.shutDown(host);
            hosts.boot(host);
            awaitRedundancy(host);
        }
        orders.awaitHealthy("control");
        assertThat(orders.state()).isEqualTo(before);
    }

    /// Only the first two hosts return, although the third was the last that the clients knew.
    void restartKafkaWithOtherQuorum() throws IOException {
        OrdersCluster orders = new OrdersCluster(hosts);
        String before = orders.state();
        for (String host : HOSTS) {
            hosts.run(host, "systemctl stop pgbaton-kafka");
            // In these 40 s, the clients remove the stopped broker from their metadata.
            orders.awaitWrites(80);
        }
        hosts.eventually("control", "! pgbaton service status");
        hosts.powerOff("control3");
        HOSTS.subList(0, 2).forEach(host -> hosts.run(host, "systemctl start --no-block pgbaton-kafka"));
        assertFailoverReturns(orders, before);
    }

    void losePowerTogether() throws IOException {
        OrdersCluster orders = new OrdersCluster(hosts);
        String before = orders.state();
        HOSTS.forEach(hosts::powerOff);
        hosts.boot("control");
        hosts.boot("control2");
        assertFailoverReturns(orders, before);
    }

    private void assertFailoverReturns(OrdersCluster orders, String before) throws IOException {
        long began = System.nanoTime();
        hosts.eventually("control", "pgbaton service status orders >status; grep '| on ' status");
        System.out.printf(
                "Failover is available %d s after Kafka was started%n", (System.nanoTime() - began) / 1_000_000_000);
        assertThat(orders.state()).isEqualTo(before);
        orders.crashAndRecover("control");
        hosts.boot("control3");
        awaitRedundancy("control");
    }

    /// The file is edited on only one host, which is not the CA host.
    void subscribe() {
        hosts.run("control2", """
                pgbaton cluster policy set orders minimum_failover_interval=0s
                echo whsec_$(head -c 32 /dev/urandom | base64) >/etc/pgbaton/hook.key
                echo 'subscriptions: [{name: hook, to: {webhook: "http://10.0.0.12:%d/", secret: "${file:hook.key}", allow-private: true}}]' >/etc/pgbaton/subscriptions.yaml
                """.formatted(WEBHOOK_PORT));
        HOSTS.forEach(host -> hosts.eventually(host, "pgbaton notify subscriptions | grep hook"));
    }

    void replaceFirstHost() throws IOException {
        OrdersCluster orders = new OrdersCluster(hosts);
        String before = orders.state();
        assertThat(hosts.fails("control2", "pgbaton control remove control.example.org"))
                .contains("still running");
        hosts.powerOff("control");
        assertThat(hosts.fails("control2", "pgbaton token join")).contains("pgbaton control promote");

        hosts.run("control2", "pgbaton control remove control.example.org");
        // agent.conf names only the removed host.
        hosts.run("db1", "sudo -iu postgres pgbaton-agent --check-config -f /etc/pgbaton/agent.conf");
        hosts.recreate("control");
        hosts.run("control", INSTALL + "; " + join("control", hosts.run("control2", "pgbaton -q control invite")));

        awaitRedundancy("control3");
        assertThat(orders.state()).isEqualTo(before);
    }

    void renewAndRotate() {
        OrdersCluster orders = new OrdersCluster(hosts);
        String before = orders.state();
        String broker = hosts.run("control3", "systemctl show -P MainPID pgbaton-kafka");
        hosts.run("control2", "pgbaton security renew --lifetime 5min; pgbaton security rotate authority prepare");
        HOSTS.forEach(host -> hosts.eventually(
                host, "test -e /etc/pgbaton/security/authority/fleet-next.key; pgbaton security renew --now"));
        OrdersCluster.SERVERS.forEach(
                host -> hosts.run(host, "pgbaton security renew --now --folder /etc/pgbaton/credentials"));
        for (int renewal = 0; renewal < 3; renewal++) {
            hosts.run("db1", "cp /etc/pgbaton/credentials/tls.crt last");
            hosts.eventually("db1", "! cmp -s /etc/pgbaton/credentials/tls.crt last");
        }
        hosts.eventually("control2", "pgbaton security rotate authority use");

        // A change signs each view again, which otherwise takes the two days that are skipped here.
        hosts.eventually("control2", "pgbaton security rotate authority finish 2>&1 | grep 'signed again'");
        hosts.run("control2", """
                pgbaton cluster label orders ca=new
                pgbaton cluster label pgbaton-history ca=new
                touch -d '3 days ago' /etc/pgbaton/security/authority/fleet-former.key
                """);
        HOSTS.forEach(host -> hosts.run(host, "systemctl start pgbaton-renew"));
        hosts.run("control2", "pgbaton security rotate authority finish");

        HOSTS.forEach(host -> hosts.eventually(
                host, "grep -c BEGIN /etc/pgbaton/security/kafka/fleet.crt | grep -x 1; pgbaton control show"));
        hosts.run("control2", "pgbaton security renew --lifetime 365d");
        OrdersCluster.SERVERS.forEach(
                host -> hosts.run(
                        host,
                        "pgbaton security renew --now --folder /etc/pgbaton/credentials; sudo -iu postgres pgbaton-agent --check-config -f /etc/pgbaton/agent.conf"));
        assertThat(hosts.run("control3", "systemctl show -P MainPID pgbaton-kafka"))
                .isEqualTo(broker);
        assertThat(orders.state()).isEqualTo(before);
    }

    void restoreOnNewHost() throws IOException {
        OrdersCluster orders = new OrdersCluster(hosts);
        String before = orders.state();
        hosts.run("control2", "pgbaton control backup backup");
        assertThat(hosts.fails("control2", "pgbaton doctor --production"))
                .contains(
                        "control hosts: one can be lost",
                        "has made one",
                        "a subscription exists",
                        "orders has voters in fewer than three locations");
        hosts.powerOff("control3");
        hosts.recreate("control3");
        Files.copy(
                hosts.home("control2").resolve("backup"), hosts.home("control3").resolve("backup"));
        Files.writeString(
                hosts.home("control3").resolve("revoked.crl"),
                hosts.run("db1", "cat /etc/pgbaton/credentials/revoked.crl"));
        String restore = "pgbaton init --host control3.example.org --revocations revoked.crl --restore ";
        assertThat(hosts.fails("control3", INSTALL + "; " + restore + "backup")).contains("is still running");
        assertThat(hosts.fails("control3", "head -c -100 backup >cut; " + restore + "cut"))
                .contains("is not a complete file");
        hosts.powerOff("control");
        hosts.powerOff("control2");

        hosts.run("control3", restore + "backup");

        orders.awaitHealthy("control3");
        assertThat(orders.state()).isEqualTo(before);
        assertThat(hosts.run("control3", "pgbaton cluster event orders --all; pgbaton audit verify"))
                .contains("primary_register");
        orders.crashAndRecover("control3");
    }
}
