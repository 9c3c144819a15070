package io.pgbaton.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.NewCredentials;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import io.pgbaton.credentials.access.AccessRole;
import io.pgbaton.credentials.access.Grant;
import io.pgbaton.fleet.access.LoginProvider;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.Folders;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.programs.Installation;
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
    private static final Duration LIFE = Duration.ofHours(1);
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /// An authentication method.
    enum Proof {
        TOKEN,
        CERTIFICATE,
        PROVIDER
    }

    /// `token` is empty for a caller that is anonymous or presents a certificate.
    record Caller(HttpClient client, Optional<String> token) {

        HttpResponse<String> ask(String method, URI uri, String body) throws IOException, InterruptedException {
            HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                    .timeout(PATIENCE)
                    .method(method, HttpRequest.BodyPublishers.ofString(body))
                    .headers("Content-Type", "application/json", "If-Match", "*");
            token.ifPresent(text -> request.header("Authorization", "Bearer " + text));
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private final Path folder = Folders.temporary("login");
    private final AuthorityFolder keys = new AuthorityFolder(folder.resolve("authority"));
    private final Authority authority = Authority.create(keys, FLEET, InstantSource.system());
    private final LoginProvider provider = new LoginProvider();
    private final KafkaBroker broker = KafkaBroker.startIn(folder.resolve("kafka"));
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
                Map.of("pgbaton.security.authority", folder.resolve("authority").toString()));
    }

    /// Starts the notifier and returns its address once it is ready.
    URI notifier() throws IOException, GeneralSecurityException {
        Path subscriptions = Files.writeString(folder.resolve("subscriptions.yaml"), "subscriptions: []\n");
        return start(
                Identity.Kind.NOTIFIER,
                "pgbaton-notifier",
                Map.of(
                        "pgbaton.notifier.subscriptions", subscriptions.toString(),
                        "quarkus.datasource.jdbc.url", database.jdbcUrl()));
    }

    private URI start(Identity.Kind kind, String program, Map<String, String> own)
            throws IOException, GeneralSecurityException {
        int port = FreePort.next();
        Map<String, String> settings = new HashMap<>(own);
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
                folder.resolve(program + ".properties"),
                settings.entrySet().stream().map(Object::toString).toList());
        Path log = folder.resolve(program + ".log");
        Installation installation = Installation.find();
        ProcessBuilder builder = new ProcessBuilder(installation.program(program), "-f", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", installation.javaHome().toString());
        Process process = builder.start();
        running.add(process);
        URI home = URI.create("https://localhost:" + port);
        Caller stranger = stranger();
        await(program)
                .atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> !process.isAlive()
                        || stranger.ask("GET", home.resolve("/q/health/ready"), "")
                                        .statusCode()
                                == 200);
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
        return home;
    }

    private Path credentialsOf(Identity.Kind kind, String name) {
        return new NewCredentials(authority, LIFE)
                .write(new Identity.Service(FLEET, kind, "one"), List.of("localhost"), folder.resolve(name))
                .path();
    }

    Caller stranger() throws GeneralSecurityException {
        TrustedAuthorities fleets = new TrustedAuthorities(PemFile.certificates(keys.certificates()), List.of());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {fleets.forTls()}, null);
        return new Caller(client(tls), Optional.empty());
    }

    /// Returns a caller that has `role` for `orders-*` or for all clusters.
    Caller person(Proof proof, AccessRole role, boolean ofAll) throws IOException, GeneralSecurityException {
        String name = role.word() + (ofAll ? "-of-all" : "-of-orders");
        String clusters = ofAll ? "*" : "orders-*";
        return switch (proof) {
            case TOKEN ->
                bearer(new TokenIssuer(authority)
                        .issue(name, new Grant(role, clusters), LIFE)
                        .text());
            case PROVIDER -> bearer(LoginProvider.token(provider.url(), name, LIFE));
            case CERTIFICATE -> {
                var his = new NewCredentials(authority, LIFE)
                        .write(
                                new Identity.Person(FLEET, name, role.word(), clusters),
                                List.of(),
                                folder.resolve(name));
                yield new Caller(client(new LiveCredentials(his).context()), Optional.empty());
            }
        };
    }

    private Caller bearer(String token) throws GeneralSecurityException {
        return new Caller(stranger().client(), Optional.of(token));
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
        Folders.delete(folder);
    }
}
