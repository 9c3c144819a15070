package io.pgbaton.agent.http;

import io.pgbaton.agent.config.AgentConfig;
import io.pgbaton.agent.config.AgentFile;
import io.pgbaton.agent.decide.DecisionLog;
import io.pgbaton.agent.kafka.AgentKafka;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.peer.Reachability;
import io.pgbaton.agent.postgres.AdvertisedPrimary;
import io.pgbaton.agent.postgres.DataDirectory;
import io.pgbaton.agent.state.DecisionLogState;
import io.pgbaton.agent.state.DurableNodeState;
import io.pgbaton.agent.state.LeaseFile;
import io.pgbaton.agent.state.LeaseState;
import io.pgbaton.agent.state.NodeStateFile;
import io.pgbaton.agent.state.ProcUptime;
import io.pgbaton.agent.tls.FleetTls;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.NodeDescribed;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.contracts.report.Role;
import io.pgbaton.contracts.report.ServerState;
import io.pgbaton.fleet.process.FreePort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// Only the HTTP server of an agent: node 2 of cluster `orders`, a standby that is fenced in term 1.
final class ServedNode implements AutoCloseable {

    final AgentConfig config;
    final Optional<FleetTls> tls;
    private final AgentHttp http;

    ServedNode(Path directory, String... settings) throws IOException {
        Path file = Files.writeString(directory.resolve("agent.conf"), """
                node_id=2
                node_name=n2
                conninfo='host=localhost port=1 user=pgbaton dbname=postgres'
                data_directory='%s'
                cluster=orders
                bus='127.0.0.1:9092'
                http_listen='0.0.0.0:%d'
                peer_listen='127.0.0.1:%d'
                %s
                """.formatted(
                        directory.resolve("data"), FreePort.next(), FreePort.next(), String.join("\n", settings)));
        this.config = AgentFile.load(file).config();
        this.tls = config.local().credentials().map(FleetTls::new);
        LeaseState leases = new LeaseState(
                config.timing().leaseRules(),
                new LeaseState.Host(new ProcUptime(), new LeaseFile(directory), "/none"),
                new DurableNodeState(new NodeStateFile(directory)));
        DecisionLogState decisions = new DecisionLogState(
                DecisionLog.unread(config.node().cluster(), config.node().id()));
        this.http = new AgentHttp(
                config,
                tls,
                new AgentHttp.Sources(
                        this::page,
                        () -> new AgentKafka.Statistics(0, 0, 0, 0, 0, 0, Map.of()),
                        new DataDirectory(directory.resolve("data")),
                        leases,
                        new Reachability(config, new PeerHttp(config, tls), decisions, leases),
                        new PrimaryCheck.Routing(
                                (_, millis) -> Thread.sleep(millis), _ -> false, new AdvertisedPrimary()),
                        decisions::votesFor,
                        Optional.empty(),
                        Map.of()));
        http.start();
    }

    private AgentNodeStatus page() {
        NodeProfile profile = new NodeProfile(
                "n2",
                NodeProfile.Kind.SERVER,
                new NodeProfile.Election(100, "default", true),
                new NodeProfile.Address("host=localhost port=1", "http://localhost"),
                new NodeProfile.Software("1", 150_000));
        Term one = new Term(1);
        Heartbeat beat = new Heartbeat(
                config.node().cluster(),
                config.node().id(),
                new Heartbeat.Beat("a/1/b", 1, 500),
                new Heartbeat.Standing(one, one, one, 1),
                new Heartbeat.Server(ServerState.RUNNING, Role.STANDBY, null, null, null));
        return new AgentNodeStatus(
                new NodeDescribed(beat.cluster(), beat.node(), "a/1/b", profile),
                beat,
                new AgentLeaseStatus(Term.NONE, false, 0, 0, 2_400L),
                null,
                0,
                Map.of(),
                List.of(),
                Map.of(),
                null,
                RoutingState.NONE);
    }

    URI front(String path) {
        return URI.create(scheme() + "localhost:" + config.local().http().port() + path);
    }

    URI peers(String path) {
        return URI.create(scheme() + "localhost:" + config.local().peers().port() + path);
    }

    private String scheme() {
        return tls.isPresent() ? "https://" : "http://";
    }

    /// Returns a grant request for term 1 from node `from`, with sequence number `number`.
    static String grantRequest(int from, long number) {
        return new String(
                JsonCodec.write(new GrantMessage.Request(
                        new io.pgbaton.contracts.id.ClusterId("orders"),
                        new Term(1),
                        1,
                        new NodeId(from),
                        "nonce " + number,
                        "a/1/b",
                        number,
                        null,
                        null,
                        null)),
                StandardCharsets.UTF_8);
    }

    static HttpClient client(SSLContext context) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(context)
                .build();
    }

    static HttpResponse<String> get(HttpClient client, URI page) throws IOException, InterruptedException {
        return client.send(request(page).build(), HttpResponse.BodyHandlers.ofString());
    }

    static HttpResponse<String> post(HttpClient client, URI page, String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = request(page).POST(HttpRequest.BodyPublishers.ofString(body));
        return client.send(
                (headers.length > 0 ? request.headers(headers) : request).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static HttpRequest.Builder request(URI page) {
        return HttpRequest.newBuilder(page).timeout(Duration.ofSeconds(20));
    }

    @Override
    public void close() {
        http.close();
    }
}
