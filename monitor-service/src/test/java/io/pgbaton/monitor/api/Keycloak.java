package io.pgbaton.monitor.api;

import io.pgbaton.fleet.access.KeycloakServer;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A real OIDC provider with two users: alice is in the group `dba` and bob is not. The build unpacks Keycloak for
/// the monitor shard.
public @SuppressWarnings("InlineFormatString") // the JSON is easier to read inline
final class Keycloak implements QuarkusTestResourceLifecycleManager {

    static final String SECRET = "a-secret-of-this-test-and-of-nothing-else";

    private @Nullable KeycloakServer server;

    @Override
    public Map<String, String> start() {
        server = new KeycloakServer(Path.of("target", "keycloak"), realm());
        return Map.of(
                "quarkus.oidc.auth-server-url",
                server.realmUrl(),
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

    @Override
    public void stop() {
        if (server != null) {
            server.close();
        }
    }
}
