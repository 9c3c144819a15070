package io.pgbaton.monitor.api;

import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.process.FreePort;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/// A real OIDC provider with two users: alice is in the group `dba` and bob is not. The build unpacks Keycloak for
/// the monitor shard.
public @SuppressWarnings("InlineFormatString") // the JSON is easier to read inline
final class Keycloak implements QuarkusTestResourceLifecycleManager {

    static final String SECRET = "a-secret-of-this-test-and-of-nothing-else";

    /// Startup takes about 30 s on an idle machine.
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(10);

    private static final String REALM = "/realms/company";

    private @Nullable Process process;

    @Override
    public Map<String, String> start() {
        int port = FreePort.next();
        String realm = "http://127.0.0.1:" + port + REALM;
        try {
            Path home = unpacked();
            Files.createDirectories(home.resolve("data/import"));
            Files.writeString(home.resolve("data/import/company-realm.json"), realm());
            ProcessBuilder builder = new ProcessBuilder(List.of(
                            "sh",
                            home.resolve("bin/kc.sh").toString(),
                            "start-dev",
                            "--import-realm",
                            "--db=dev-mem",
                            "--http-host=127.0.0.1",
                            "--http-port=" + port))
                    .redirectErrorStream(true)
                    .redirectOutput(home.resolve("log").toFile());
            builder.environment().put("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1");
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try {
            await().atMost(STARTUP_TIMEOUT).until(() -> isReady(realm));
        } catch (ConditionTimeoutException e) {
            stop();
            throw e;
        }
        return Map.of(
                "quarkus.oidc.auth-server-url",
                realm,
                "quarkus.oidc.authentication.scopes",
                "microprofile-jwt",
                "quarkus.oidc.client-id",
                "pgbaton",
                "quarkus.oidc.credentials.secret",
                SECRET,
                "pgbaton.security.roles.dba",
                "operator:orders-*");
    }

    private static String realm() {
        return """
            {"realm":"company","enabled":true,"sslRequired":"none","roles":{"realm":[{"name":"dba"}]},
                 "groups":[{"name":"dba","realmRoles":["dba"]}],
                 "clients":[{"clientId":"pgbaton","secret":"%s","redirectUris":["*"],"standardFlowEnabled":true,
               "directAccessGrantsEnabled":true,"attributes":{"pkce.code.challenge.method":"S256"}}],
             "users":[%s,%s]}
            """.formatted(SECRET, user("alice", "\"/dba\""), user("bob", ""));
    }

    private static String user(String name, String groups) {
        return """
            {"username":"%1$s","enabled":true,"email":"%1$s@example.com","emailVerified":true,"firstName":"%1$s",
             "lastName":"X","groups":[%2$s],"credentials":[{"type":"password","value":"%1$s","temporary":false}]}
            """.formatted(name, groups);
    }

    private static Path unpacked() throws IOException {
        Path directory = Path.of("target", "keycloak");
        if (Files.isDirectory(directory)) {
            try (Stream<Path> versions = Files.list(directory)) {
                return versions.filter(Files::isDirectory)
                        .findFirst()
                        .orElseThrow()
                        .toAbsolutePath();
            }
        }
        throw new IllegalStateException(
                "Keycloak was not found in " + directory + ": run ./verify --shard monitor to unpack it");
    }

    private static boolean isReady(String realm) {
        try {
            HttpURLConnection http = (HttpURLConnection) URI.create(realm + "/.well-known/openid-configuration")
                    .toURL()
                    .openConnection();
            http.setReadTimeout(5_000);
            return http.getResponseCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void stop() {
        if (process != null) {
            process.destroy();
            try {
                process.waitFor(20, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
