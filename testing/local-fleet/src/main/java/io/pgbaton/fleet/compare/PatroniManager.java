package io.pgbaton.fleet.compare;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.plan.Secrets;
import io.pgbaton.fleet.process.DaemonCommand;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetShutdown;
import io.pgbaton.fleet.run.PostgresConf;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Patroni on the hosts of a fleet, with the same addresses, roles, certificates and PostgreSQL parameters. One etcd
/// member runs in the place of the Kafka broker.
final class PatroniManager implements Manager {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int API_PORT = 8008;

    /// The lowest values that Patroni's manual allows, and a failover instead of a restart after a crash.
    private static final String FASTEST =
            "{\"ttl\": 20, \"loop_wait\": 1, \"retry_timeout\": 3, \"master_start_timeout\": 0}";

    private final Fleet fleet;
    private final ClusterPlan cluster;
    private final HttpClient http = HttpClient.newHttpClient();
    private String name = "Patroni, defaults";

    private PatroniManager(Fleet fleet) {
        this.fleet = fleet;
        this.cluster = fleet.plan().clusters().getFirst();
    }

    /// Removes pgbaton and its data directories, and creates an empty cluster with the given `postgresql.conf` lines.
    static PatroniManager replacing(Fleet fleet, List<String> parameters) {
        FleetShutdown.of(fleet.folder()).killAll();
        PatroniManager patroni = new PatroniManager(fleet);
        patroni.startEtcd();
        NodePlan first = patroni.cluster.nodes().getFirst();
        patroni.create(first, parameters, "/primary");
        fleet.servers()
                .execute(
                        first,
                        "postgres",
                        List.of(
                                "CREATE ROLE " + Secrets.APP + " LOGIN PASSWORD '"
                                        + fleet.secrets().app() + "'",
                                "CREATE DATABASE " + Secrets.APP + " OWNER " + Secrets.APP));
        patroni.cluster.nodes().stream().skip(1).forEach(node -> patroni.create(node, parameters, "/replica"));
        return patroni;
    }

    private void create(NodePlan node, List<String> parameters, String check) {
        TestDirectories.delete(fleet.folder().dataDirectory(node));
        configure(node, parameters);
        boot(node);
        await(node, check);
    }

    void useFastestSettings() {
        name = "Patroni, fastest";
        send(cluster.nodes().getFirst(), "PATCH", "/config", FASTEST);
        // Every node reads the change within the former loop_wait.
        Deadline.in(Duration.ofSeconds(12)).await(() -> false);
    }

    @Override
    public String name() {
        return name;
    }

    /// The settings of the sample `haproxy.cfg` in Patroni's distribution.
    @Override
    public String haproxy() {
        return """
                defaults
                    mode tcp
                    retries 2
                    timeout client 30m
                    timeout connect 4s
                    timeout server 30m
                    timeout check 5s
                listen primary
                    bind *:5000
                    option httpchk
                    http-check expect status 200
                    default-server inter 3s fall 3 rise 2 on-marked-down shutdown-sessions
                """
                + cluster.nodes().stream()
                        .map(node -> "    server " + node.name() + " " + node.host() + ":" + node.postgresPort()
                                + " check port " + API_PORT)
                        .collect(Collectors.joining("\n"));
    }

    @Override
    public Optional<String> pooler() {
        return Optional.empty();
    }

    /// The leader refuses a switchover to a standby until etcd lists that standby as running.
    @Override
    public void awaitReady() {
        NodePlan primary = fleet.servers().requirePrimary(cluster);
        if (!Deadline.in(TIMEOUT)
                .pollingEvery(Duration.ofMillis(500))
                .await(() -> request(primary, "GET", "/cluster", "")
                        .filter(response -> response.body().split("\"state\": \"(running|streaming)\"", -1).length
                                > cluster.nodes().size())
                        .isPresent())) {
            throw new FleetException("Patroni did not list every node as running");
        }
    }

    @Override
    public void switchOver(NodePlan from, NodePlan to) {
        String body = "{\"leader\": \"" + from.name() + "\", \"candidate\": \"" + to.name() + "\"}";
        // The response follows the promotion by up to a second, which must not delay the restart of pgbench.
        Thread.ofPlatform().daemon().start(() -> send(from, "POST", "/switchover", body));
    }

    @Override
    public void boot(NodePlan node) {
        fleet.start(
                "patroni " + node.label(),
                new DaemonCommand(
                        List.of("patroni", file(node).toString()),
                        Map.of(),
                        fleet.folder().node(node).resolve("patroni.log")));
    }

    private void startEtcd() {
        Path directory = TestDirectories.create(fleet.folder().root().resolve("etcd"));
        fleet.own(directory);
        fleet.start(
                "etcd " + Fleet.brokerName(1),
                new DaemonCommand(
                        List.of(
                                "etcd",
                                "--data-dir=" + directory.resolve("data"),
                                "--listen-client-urls=http://" + etcd(),
                                "--advertise-client-urls=http://" + etcd()),
                        Map.of(),
                        directory.resolve("etcd.log")));
    }

    private String etcd() {
        return fleet.plan().addresses().broker(1) + ":2379";
    }

    private Path file(NodePlan node) {
        return fleet.folder().node(node).resolve("patroni.yml");
    }

    /// Without `use_pg_rewind`, which the sample configuration also sets, a lost primary never rejoins.
    private void configure(NodePlan node, List<String> extra) {
        String parameters = (PostgresConf.settings(fleet.plan()) + String.join("\n", extra))
                .lines()
                .filter(line -> !line.startsWith("listen_addresses"))
                .map(line -> "        " + line.replaceFirst(" = ", ": "))
                .collect(Collectors.joining("\n"));
        String access = PostgresConf.hba(fleet.plan())
                .lines()
                .map(line -> "'" + line + "'")
                .collect(Collectors.joining(", "));
        String text = """
                scope: %s
                name: %s
                restapi: {listen: '%3$s:%4$d', connect_address: '%3$s:%4$d'}
                etcd3: {hosts: '%5$s'}
                bootstrap:
                  initdb: [encoding: UTF8, locale: C]
                  dcs:
                    postgresql:
                      use_pg_rewind: true
                      pg_hba: [%6$s]
                      parameters:
                %7$s
                postgresql:
                  listen: %3$s:%8$d
                  connect_address: %3$s:%8$d
                  data_dir: %9$s
                  bin_dir: %10$s
                  pgpass: %9$s.pgpass
                  basebackup: [checkpoint: fast]
                  authentication:
                    superuser: {username: %11$s, password: '%12$s'}
                    replication: {username: replicator, password: '%12$s'}
                """.formatted(
                        cluster.name(),
                        node.name(),
                        node.host(),
                        API_PORT,
                        etcd(),
                        access,
                        parameters,
                        node.postgresPort(),
                        fleet.folder().dataDirectory(node),
                        fleet.plan().postgresOf(node),
                        Secrets.SUPERUSER,
                        fleet.secrets().superuser());
        try {
            fleet.own(Files.writeString(file(node), text));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file(node), e);
        }
    }

    private void await(NodePlan node, String path) {
        if (!Deadline.in(TIMEOUT)
                .pollingEvery(Duration.ofMillis(500))
                .await(() -> request(node, "GET", path, "")
                        .filter(response -> response.statusCode() == 200)
                        .isPresent())) {
            throw new FleetException("Patroni on " + node.label() + " did not pass the check " + path + ":\n"
                    + TestDirectories.lastLinesOf(fleet.folder().node(node).resolve("patroni.log"), 10));
        }
    }

    private void send(NodePlan node, String method, String path, String body) {
        Optional<HttpResponse<String>> response = request(node, method, path, body);
        if (response.filter(found -> found.statusCode() == 200).isEmpty()) {
            throw new FleetException("Patroni did not complete " + method + " " + path + ": "
                    + response.map(HttpResponse::body).orElse("no response"));
        }
    }

    private Optional<HttpResponse<String>> request(NodePlan node, String method, String path, String body) {
        try {
            return Optional.of(http.send(
                    HttpRequest.newBuilder(URI.create("http://" + node.host() + ":" + API_PORT + path))
                            .method(method, HttpRequest.BodyPublishers.ofString(body))
                            .timeout(TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString()));
        } catch (IOException _) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted", e);
        }
    }
}
