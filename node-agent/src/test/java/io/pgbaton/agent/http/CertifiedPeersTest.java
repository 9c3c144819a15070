package io.pgbaton.agent.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.agent.concurrent.Scheduler;
import io.pgbaton.agent.peer.GrantMessage;
import io.pgbaton.agent.peer.PeerHttp;
import io.pgbaton.agent.tls.FleetCertificates;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.fleet.process.TestDirectories;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// With credentials, an agent grants leases and serves WAL only to agents of its own cluster, and serves node
/// details only to clients with a certificate of the fleet.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CertifiedPeersTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String SECRET = "what the agents of orders share";

    private final Path directory = TestDirectories.temporary("certified");
    private final FleetCertificates fleet = FleetCertificates.in(directory, "prod");
    private final CredentialsDirectory own = fleet.node("orders", 2);
    private final HttpClient first = ServedNode.client(contextOf(fleet.node("orders", 1)));
    private Optional<ServedNode> served = Optional.empty();
    private long number;

    @BeforeAll
    void serve() throws IOException {
        ServedNode node = new ServedNode(directory, "credentials = '" + own.path() + "'");
        node.tls.ifPresent(tls -> tls.schedule(new Scheduler()));
        served = Optional.of(node);
    }

    @AfterAll
    void tearDown() {
        served.ifPresent(ServedNode::close);
        TestDirectories.delete(directory);
    }

    private ServedNode node() {
        return served.orElseThrow();
    }

    private static SSLContext contextOf(CredentialsDirectory credentials) {
        return new LiveCredentials(credentials).context();
    }

    private HttpResponse<String> requestGrant(HttpClient client, int from) throws Exception {
        return ServedNode.post(client, node().peers(GrantMessage.PATH), ServedNode.grantRequest(from, ++number));
    }

    @Test
    void grantsOnlyToNodeNamedInCertificate() throws Exception {
        assertThat(requestGrant(first, 1).body()).contains("\"granted\":true");
        assertThat(requestGrant(first, 3).statusCode()).isEqualTo(403);
        String recorded = ServedNode.grantRequest(1, ++number);
        assertThat(ServedNode.post(first, node().peers(GrantMessage.PATH), recorded)
                        .statusCode())
                .isEqualTo(200);
        assertThat(ServedNode.post(first, node().peers(GrantMessage.PATH), recorded)
                        .body())
                .contains("is a replay");
        assertThat(ServedNode.post(first, node().peers(GrantMessage.PATH), "x".repeat(5_000))
                        .statusCode())
                .isEqualTo(413);
    }

    @Test
    void rejectsGrantAndWalRequestsFromOtherComponents() throws Exception {
        Identity monitor = new Identity.Service("prod", Identity.Kind.MONITOR, "s1");
        for (CredentialsDirectory other : new CredentialsDirectory[] {fleet.node("billing", 1), fleet.of(monitor)}) {
            HttpClient client = ServedNode.client(contextOf(other));
            assertThat(requestGrant(client, 1).statusCode()).isEqualTo(403);
            assertThat(ServedNode.get(client, node().peers("/wal?from=0/1")).statusCode())
                    .isEqualTo(403);
        }
        // authorized, but the data directory is empty
        assertThat(ServedNode.get(first, node().peers("/wal?from=0/1")).statusCode())
                .isEqualTo(500);
    }

    @Test
    void restrictsNodeDetailsToAuthorizedClients() throws Exception {
        Identity monitor = new Identity.Service("prod", Identity.Kind.MONITOR, "s1");
        Identity alice = new Identity.Person("prod", "alice", "viewer", "orders");
        Identity bob = new Identity.Person("prod", "bob", "admin", "billing-*,stock");
        Map<CredentialsDirectory, Integer> callers =
                Map.of(fleet.of(monitor), 200, fleet.of(alice), 200, fleet.of(bob), 403, fleet.node("billing", 1), 403);
        for (Map.Entry<CredentialsDirectory, Integer> caller : callers.entrySet()) {
            HttpClient client = ServedNode.client(contextOf(caller.getKey()));
            for (java.net.URI path : new java.net.URI[] {
                node().peers("/api/v1/node"), node().front("/api/v1/node"), node().front("/metrics")
            }) {
                assertThat(ServedNode.get(client, path).statusCode())
                        .as(caller.getKey() + " at " + path)
                        .isEqualTo(caller.getValue());
            }
            assertThat(ServedNode.get(client, node().front("/replica")).statusCode())
                    .isEqualTo(200);
        }
    }

    /// Covers a recently expired certificate and a host whose clock is a year behind.
    @Test
    void grantsDespiteExpiredOrNotYetValidCertificate() throws Exception {
        HttpClient recentlyExpired = ServedNode.client(contextOf(fleet.node("orders", 6, Duration.ofDays(-13))));
        HttpClient notYetValid = ServedNode.client(contextOf(fleet.node("orders", 7, Duration.ofDays(400))));
        assertThat(requestGrant(recentlyExpired, 6).body()).contains("\"granted\":true");
        assertThat(requestGrant(notYetValid, 7).body()).contains("\"granted\":true");

        SSLContext longExpired = contextOf(fleet.node("orders", 8, Duration.ofDays(-15)));
        assertThatThrownBy(() -> requestGrant(ServedNode.client(longExpired), 8))
                .isInstanceOf(IOException.class);
        SSLContext person =
                contextOf(fleet.of(new Identity.Person("prod", "carol", "admin", "*"), Duration.ofDays(-1)));
        assertThat(ServedNode.get(ServedNode.client(person), node().front("/metrics"))
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void rejectsClientsWithoutFleetCertificate() throws GeneralSecurityException {
        FleetCertificates another = FleetCertificates.in(directory.resolve("another"), "prod");
        CredentialsDirectory forged = another.node("orders", 1);
        SSLContext withoutCertificate = trusting(Optional.empty());
        SSLContext ofAnotherFleet = trusting(Optional.of(new LiveCredentials(forged)));

        for (SSLContext context : new SSLContext[] {withoutCertificate, ofAnotherFleet}) {
            assertThatThrownBy(() -> requestGrant(ServedNode.client(context), 1))
                    .isInstanceOf(IOException.class);
        }
    }

    /// Returns a context that trusts this fleet's servers and presents `clientCredentials`.
    private SSLContext trusting(Optional<LiveCredentials> clientCredentials) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                clientCredentials
                        .map(live -> new javax.net.ssl.KeyManager[] {live.keyManager()})
                        .orElse(null),
                new TrustManager[] {new LiveCredentials(own).trustManager()},
                null);
        return context;
    }

    @Test
    void rejectsRevokedCertificateOnOpenConnection() throws Exception {
        CredentialsDirectory stolen = fleet.node("orders", 5);
        HttpClient thief = ServedNode.client(contextOf(stolen));
        assertThat(requestGrant(thief, 5).statusCode()).isEqualTo(200);

        fleet.revoke(stolen, own);

        await().atMost(TIMEOUT).until(() -> requestGrant(thief, 5).statusCode() == 403);
        assertThatThrownBy(() -> requestGrant(ServedNode.client(contextOf(stolen)), 5))
                .isInstanceOf(IOException.class);
        assertThat(requestGrant(first, 1).statusCode()).isEqualTo(200);
    }

    @Test
    void roleChecksArePublicAndOtherRoutesNeedCertificate() throws Exception {
        HttpClient balancer = ServedNode.client(trusting(Optional.empty()));
        assertThat(ServedNode.get(balancer, node().front("/primary")).statusCode())
                .isEqualTo(503);
        HttpResponse<String> replica = ServedNode.get(balancer, node().front("/replica"));
        assertThat(replica.statusCode()).isEqualTo(200);
        assertThat(replica.body())
                .contains("\"state\":\"running\"", "\"role\":\"replica\"")
                .doesNotContain("orders");
        for (String path : new String[] {"/patroni", "/cluster", "/metrics", "/api/v1/node", "/api/v1/reach"}) {
            assertThat(ServedNode.get(balancer, node().front(path)).statusCode())
                    .as(path)
                    .isEqualTo(403);
        }
        assertThat(ServedNode.get(first, node().front("/metrics")).body()).contains("pgbaton_agent_up");
        assertThat(ServedNode.post(first, node().front(GrantMessage.PATH), ServedNode.grantRequest(1, ++number))
                        .statusCode())
                .isEqualTo(405);
    }

    @Test
    void clientVerifiesPeerNodeIdentity() throws IOException {
        PeerHttp http = new PeerHttp(node().config, Optional.of(fleet.tls("orders", 1)));
        java.net.URI path = node().peers("/liveness");

        assertThat(http.open(new PeerHttp.Endpoint(new NodeId(2), path), TIMEOUT, TIMEOUT)
                        .getResponseCode())
                .isEqualTo(200);
        assertThatThrownBy(() -> http.open(new PeerHttp.Endpoint(new NodeId(3), path), TIMEOUT, TIMEOUT)
                        .getResponseCode())
                .hasMessageContaining("expected pgbaton://prod/node/orders/3");
    }

    @Test
    void usesRenewedCertificateWithoutRestart() throws Exception {
        fleet.node("orders", 2);
        String renewed = PemFile.certificates(own.certificate())
                .getFirst()
                .getSerialNumber()
                .toString();

        await().atMost(TIMEOUT).until(() -> {
            HttpResponse<String> answer =
                    ServedNode.get(ServedNode.client(contextOf(fleet.node("orders", 1))), node().peers("/liveness"));
            return answer.sslSession().orElseThrow().getPeerCertificates()[0]
                            instanceof java.security.cert.X509Certificate clientCredentials
                    && clientCredentials.getSerialNumber().toString().equals(renewed);
        });
    }

    @Test
    void requiresClusterSecretInAdditionToCertificate() throws Exception {
        Path secretDirectory = java.nio.file.Files.createDirectories(directory.resolve("secret"));
        try (ServedNode both = new ServedNode(
                secretDirectory, "credentials = '" + own.path() + "'", "cluster_secret = '" + SECRET + "'")) {
            String body = ServedNode.grantRequest(1, 1);
            String signature = both.config.local().secret().sign(GrantMessage.PATH, body);
            assertThat(ServedNode.post(first, both.peers(GrantMessage.PATH), body)
                            .statusCode())
                    .isEqualTo(403);
            HttpResponse<String> granted =
                    ServedNode.post(first, both.peers(GrantMessage.PATH), body, GrantMessage.SIGNATURE, signature);
            assertThat(granted.statusCode()).isEqualTo(200);
            assertThat(granted.headers().firstValue(GrantMessage.SIGNATURE)).isPresent();
        }
    }
}
