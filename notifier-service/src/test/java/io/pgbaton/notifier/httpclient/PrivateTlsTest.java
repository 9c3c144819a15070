package io.pgbaton.notifier.httpclient;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a receiver that uses a private CA and requires a client certificate.
class PrivateTlsTest {

    private final HttpSender http = new HttpSender(Duration.ofMinutes(1), Clock.systemUTC());

    @TempDir
    private Path directory;

    private HttpsServer server;
    private HttpTls mutualTls;
    private CredentialsDirectory receiver;

    @BeforeEach
    void startReceiver() throws IOException {
        CertificateAuthority authority = CertificateAuthority.create(
                new CaDirectory(directory.resolve("authority")), "prod", InstantSource.system());
        CredentialsWriter issuer = new CredentialsWriter(authority, Duration.ofDays(1));
        receiver = issuer.write(
                new Identity.Service("prod", Identity.Kind.MONITOR, "r"), List.of("localhost"), directory.resolve("r"));
        CredentialsDirectory client = issuer.write(
                new Identity.Service("prod", Identity.Kind.NOTIFIER, "n"), List.of(), directory.resolve("n"));
        mutualTls = new HttpTls(
                Files.readString(client.authorities()),
                Files.readString(client.certificate()),
                Files.readString(client.key()));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(new LiveCredentials(receiver).context()) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters sslParameters = getSSLContext().getDefaultSSLParameters();
                sslParameters.setNeedClientAuth(true);
                parameters.setSSLParameters(sslParameters);
            }
        });
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stopReceiver() {
        server.stop(0);
        http.close();
    }

    private AttemptOutcome post(String host, HttpTls tls) throws InterruptedException {
        URI url = URI.create("https://" + host + ":" + server.getAddress().getPort() + "/");
        return http.send(PostRequest.json(new HttpAddress(url, HttpAddress.AddressPolicy.PRIVATE_TOO, tls), Map.of()));
    }

    @Test
    void deliversWithTrustedCaAndClientCertificate() throws Exception {
        assertThat(post("localhost", mutualTls)).isEqualTo(new AttemptOutcome.Delivered("HTTP 204"));
    }

    @Test
    void failsWithoutCaClientCertificateOrMatchingHost() throws Exception {
        assertThat(post("localhost", HttpTls.DEFAULT)).isInstanceOf(AttemptOutcome.Failed.class);
        assertThat(post("localhost", new HttpTls(mutualTls.trusted(), "", "")))
                .isInstanceOf(AttemptOutcome.Failed.class);
        assertThat(post("127.0.0.1", mutualTls)).as("host name mismatch").isInstanceOf(AttemptOutcome.Failed.class);
    }

    @Test
    void reusesOneHttp2Connection() throws Exception {
        AtomicInteger connections = new AtomicInteger();
        Set<HttpVersion> versions = ConcurrentHashMap.newKeySet();
        Vertx vertx = Vertx.vertx();
        try {
            int port = vertx.createHttpServer(new HttpServerOptions()
                            .setSsl(true)
                            .setUseAlpn(true)
                            .setKeyCertOptions(new PemKeyCertOptions()
                                    .setCertPath(receiver.certificate().toString())
                                    .setKeyPath(receiver.key().toString())))
                    .connectionHandler(_ -> connections.incrementAndGet())
                    .requestHandler(request -> {
                        versions.add(request.version());
                        request.response().setStatusCode(202).end();
                    })
                    .listen(0, "127.0.0.1")
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get()
                    .actualPort();
            URI url = URI.create("https://localhost:" + port + "/");
            for (int i = 0; i < 20; i++) {
                assertThat(http.send(PostRequest.json(
                                new HttpAddress(url, HttpAddress.AddressPolicy.PRIVATE_TOO, mutualTls),
                                Map.of("n", i))))
                        .isEqualTo(new AttemptOutcome.Delivered("HTTP 202"));
            }
        } finally {
            vertx.close();
        }

        assertThat(versions).containsExactly(HttpVersion.HTTP_2);
        assertThat(connections).hasValue(1);
    }

    @Test
    @Tag("notifier")
    void tunnelsThroughProxy() throws Exception {
        try (RunningProxy proxy = new RunningProxy(directory)) {
            String host = "localhost:" + server.getAddress().getPort();
            HttpAddress address = new HttpAddress(
                    URI.create("https://" + host),
                    HttpAddress.AddressPolicy.PRIVATE_TOO,
                    mutualTls,
                    ForwardProxy.parse(proxy.url()),
                    Map.of());

            assertThat(http.send(PostRequest.json(address, Map.of())))
                    .isEqualTo(new AttemptOutcome.Delivered("HTTP 204"));
            assertThat(proxy.log()).contains("CONNECT " + host);
        }
    }
}
