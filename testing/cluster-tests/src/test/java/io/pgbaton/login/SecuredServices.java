package io.pgbaton.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import io.pgbaton.fleet.access.StubOidcProvider;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Installation;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// Runs the distribution's services with TLS and authentication on a dedicated broker and database, and creates
/// callers for them.
final class SecuredServices implements AutoCloseable {

    private static final String FLEET = "test";
    private static final Duration VALIDITY = Duration.ofHours(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /// An authentication method.
    enum Proof {
        TOKEN,
        CERTIFICATE,
        PROVIDER
    }

    /// `token` is empty for a caller that is anonymous or presents a certificate.
    record Caller(HttpClient client, Optional<String> token) {

        HttpResponse<String> send(String method, URI uri, String body) throws IOException, InterruptedException {
            HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                    .timeout(TIMEOUT)
                    .method(method, HttpRequest.BodyPublishers.ofString(body))
                    .headers("Content-Type", "application/json", "If-Match", "*");
            token.ifPresent(text -> request.header("Authorization", "Bearer " + text));
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private final Path directory = TestDirectories.temporary("login");
    private final CaDirectory caDirectory = new CaDirectory(directory.resolve("authority"));
    private final CertificateAuthority ca = CertificateAuthority.create(caDirectory, FLEET, InstantSource.system());
    private final StubOidcProvider provider = new StubOidcProvider();
    private final KafkaBroker broker = KafkaBroker.startIn(directory.resolve("kafka"));
    private final PostgresServer database = PostgresServer.running();
    private final List<Process> running = new ArrayList<>();

    SecuredServices() {
        KafkaTopics.createAll(broker, 1);
    }

    /// Starts the failover service and returns its address once it is ready.
    URI failover() throws IOException, GeneralSecurityException {
        return start(
                Identity.Kind.FAILOVER,
                "pgbaton-failover",
                Map.of(
                        "pgbaton.security.authority",
                        directory.resolve("authority").toString()));
    }

    /// Starts the notifier and returns its address once it is ready.
    URI notifier() throws IOException, GeneralSecurityException {
        Path subscriptions = Files.writeString(directory.resolve("subscriptions.yaml"), "subscriptions: []\n");
        return start(
                Identity.Kind.NOTIFIER,
                "pgbaton-notifier",
                Map.of(
                        "pgbaton.notifier.subscriptions", subscriptions.toString(),
                        "quarkus.datasource.jdbc.url", database.jdbcUrl()));
    }

    private URI start(Identity.Kind kind, String program, Map<String, String> overrides)
            throws IOException, GeneralSecurityException {
        int port = FreePort.next();
        Map<String, String> settings = new HashMap<>(overrides);
        settings.putAll(provider.settings());
        settings.putAll(Map.of(
                "pgbaton.bus",
                broker.bootstrapServers(),
                "pgbaton.kafka.security.protocol",
                "PLAINTEXT",
                "pgbaton.security.signatures",
                "off",
                "pgbaton.security.https",
                "on",
                "pgbaton.security.credentials",
                credentialsOf(kind, program).toString(),
                "quarkus.http.port",
                Integer.toString(port)));
        Path file = Files.write(
                directory.resolve(program + ".properties"),
                settings.entrySet().stream().map(Object::toString).toList());
        Path log = directory.resolve(program + ".log");
        Installation installation = Installation.find();
        ProcessBuilder builder = new ProcessBuilder(installation.program(program), "-f", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", installation.javaHome().toString());
        Process process = builder.start();
        running.add(process);
        URI baseUri = URI.create("https://localhost:" + port);
        Caller anonymous = anonymous();
        await(program)
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> !process.isAlive()
                        || anonymous
                                        .send("GET", baseUri.resolve("/q/health/ready"), "")
                                        .statusCode()
                                == 200);
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
        return baseUri;
    }

    private Path credentialsOf(Identity.Kind kind, String name) {
        return new CredentialsWriter(ca, VALIDITY)
                .write(new Identity.Service(FLEET, kind, "one"), List.of("localhost"), directory.resolve(name))
                .path();
    }

    Caller anonymous() throws GeneralSecurityException {
        TrustedAuthorities trusted =
                new TrustedAuthorities(PemFile.certificates(caDirectory.certificates()), List.of());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {trusted.forTls()}, null);
        return new Caller(client(tls), Optional.empty());
    }

    /// Returns a caller that has `role` for `orders-*` or for all clusters.
    Caller user(Proof proof, AccessRole role, boolean allClusters) throws IOException, GeneralSecurityException {
        String name = role.word() + (allClusters ? "-of-all" : "-of-orders");
        String clusters = allClusters ? "*" : "orders-*";
        return switch (proof) {
            case TOKEN ->
                bearer(new TokenIssuer(ca)
                        .issue(name, new Grant(role, clusters), VALIDITY)
                        .text());
            case PROVIDER -> bearer(StubOidcProvider.token(provider.url(), name, VALIDITY));
            case CERTIFICATE -> {
                var credentials = new CredentialsWriter(ca, VALIDITY)
                        .write(
                                new Identity.Person(FLEET, name, role.word(), clusters),
                                List.of(),
                                directory.resolve(name));
                yield new Caller(client(new LiveCredentials(credentials).context()), Optional.empty());
            }
        };
    }

    private Caller bearer(String token) throws GeneralSecurityException {
        return new Caller(anonymous().client(), Optional.of(token));
    }

    private static HttpClient client(SSLContext tls) {
        return HttpClient.newBuilder().sslContext(tls).build();
    }

    @Override
    public void close() {
        running.forEach(process -> process.destroyForcibly().onExit().join());
        database.close();
        broker.close();
        provider.close();
        TestDirectories.delete(directory);
    }
}
