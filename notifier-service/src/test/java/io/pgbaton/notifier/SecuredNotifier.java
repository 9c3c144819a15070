package io.pgbaton.notifier;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Grant;
import io.pgbaton.credentials.Identity;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.TestDirectories;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A notifier with authentication enabled, whose receivers all fail and echo the request.
public final class SecuredNotifier implements QuarkusTestResourceLifecycleManager {

    static final String TOKEN = "pgbaton.test.token";
    static final String DIRECTORY = "pgbaton.test.notifier";
    static final String LOG = "pgbaton.test.log";

    /// The secrets, by the name of the file that holds each one.
    static final Map<String, String> SECRETS = Map.of(
            "pagerduty", "PAGERDUTYSECRET0PAGERDUTYSECRET0",
            "pagerduty-webhook", "pagerduty-webhook-secret",
            "opsgenie", "opsgenie-secret-0123456789",
            "slack", "http://127.0.0.1:PORT/services/SLACKSECRETSLACKSECRET",
            "slack-signing", "slack-signing-secret",
            "teams", "http://127.0.0.1:PORT/workflows/TEAMSSECRETTEAMSSECRET",
            "ntfy", "tk_ntfy-secret",
            "webhook", "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw",
            "smtp", "smtp-password-secret");

    private Optional<PostgresServer> postgres = Optional.empty();
    private Optional<HttpServer> receiver = Optional.empty();

    @Override
    public Map<String, String> start() {
        KafkaBroker broker = KafkaBroker.shared();
        PostgresServer server = PostgresServer.running();
        postgres = Optional.of(server);
        RunningNotifier.createTopics(broker.bootstrapServers());
        Path directory = TestDirectories.temporary("notifier");
        System.setProperty(DIRECTORY, directory.toString());
        System.setProperty(LOG, directory.resolve("notifier.log").toString());
        try {
            CertificateAuthority authority = CertificateAuthority.create(
                    new CaDirectory(directory.resolve("authority")), "test", InstantSource.system());
            CredentialsDirectory credentials = new CredentialsWriter(authority, Duration.ofDays(1))
                    .write(
                            new Identity.Service("test", Identity.Kind.NOTIFIER, "n1"),
                            List.of("localhost"),
                            directory.resolve("notifier"));
            System.setProperty(
                    TOKEN,
                    new TokenIssuer(authority)
                            .issue("alice", new Grant(AccessRole.OPERATOR, "*"), Duration.ofHours(1))
                            .text());
            Map<String, String> settings = new HashMap<>(Map.of(
                    "pgbaton.bus",
                    broker.bootstrapServers(),
                    "pgbaton.notifier.subscriptions",
                    subscriptions(directory).toString(),
                    "pgbaton.notifier.group",
                    "secured-" + directory.getFileName(),
                    "pgbaton.notifier.look-back",
                    "0s",
                    "pgbaton.notifier.incident.grace",
                    "0s",
                    "pgbaton.notifier.retry.waits",
                    "0s,200ms",
                    "pgbaton.notifier.timeout",
                    "2s",
                    "quarkus.datasource.jdbc.url",
                    server.jdbcUrl()));
            settings.putAll(Map.of(
                    "pgbaton.security.credentials", credentials.path().toString(),
                    "pgbaton.security.https", "off",
                    "pgbaton.security.signatures", "off",
                    "pgbaton.kafka.security.protocol", "PLAINTEXT",
                    "quarkus.log.file.enable", "true",
                    "quarkus.log.file.path", System.getProperty(LOG),
                    "quarkus.log.category.\"io.pgbaton\".level", "DEBUG"));
            return settings;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path subscriptions(Path directory) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", SecuredNotifier::echo);
        server.start();
        receiver = Optional.of(server);
        String port = Integer.toString(server.getAddress().getPort());
        for (Map.Entry<String, String> secret : SECRETS.entrySet()) {
            Files.writeString(
                    directory.resolve(secret.getKey()), secret.getValue().replace("PORT", port));
        }
        return Files.writeString(directory.resolve("subscriptions.yaml"), """
                smtp: {host: 127.0.0.1, port: PORT, tls: disabled, user: p, password-file: smtp, from: p@example.com}
                subscriptions:
                  - name: all
                    match: {clusters: secrets}
                    to:
                      - email: dba@example.com
                      - {pagerduty: "${file:pagerduty}", webhook-secret: "${file:pagerduty-webhook}",
                         url: "http://127.0.0.1:PORT", allow-private: true}
                      - {opsgenie: "${file:opsgenie}", url: "http://127.0.0.1:PORT", allow-private: true}
                      - {slack: "${file:slack}", signing-secret: "${file:slack-signing}", allow-private: true}
                      - {teams: "${file:teams}", allow-private: true}
                      - {post: "http://127.0.0.1:PORT/ntfy", name: ntfy, headers: {Authorization: "Bearer ${file:ntfy}"},
                         text: "${title} ${file:ntfy}", allow-private: true}
                      - {webhook: "http://127.0.0.1:PORT/hook", name: hook, secret-file: webhook, allow-private: true}
                """.replace("PORT", port));
    }

    /// Echoes the request, including its secrets, in an error response.
    private static void echo(HttpExchange exchange) throws IOException {
        String sent =
                exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("Authorization") + " "
                        + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        byte[] response = ("invalid request: " + sent).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(500, response.length);
        exchange.getResponseBody().write(response);
        exchange.close();
    }

    @Override
    public void stop() {
        receiver.ifPresent(server -> server.stop(0));
        postgres.ifPresent(PostgresServer::close);
        TestDirectories.delete(Path.of(System.getProperty(DIRECTORY)));
    }
}
