package io.pgbaton.fleet.access;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.pgbaton.fleet.FleetException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/// A minimal OpenID Connect provider for tests. It serves a discovery document and a signing key, and issues a
/// token to any caller on loopback. Each role has two groups: `ROLE-of-orders`, for `orders-*`, and `ROLE-of-all`.
public final class StubOidcProvider implements AutoCloseable {

    /// The name of the setting that holds the provider's URL.
    public static final String URL_SETTING = "quarkus.oidc.auth-server-url";

    private static final String KEY_ID = "one";
    private static final int TIMEOUT_MILLIS = 60_000;

    private final RsaJsonWebKey key;
    private final HttpServer server;

    /// Creates and starts the provider.
    public StubOidcProvider() {
        try {
            key = RsaJwkGenerator.generateJwk(2048);
            key.setKeyId(KEY_ID);
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException | JoseException e) {
            throw new FleetException("Failed to start the OpenID Connect provider", e);
        }
        server.createContext("/keys", exchange -> respond(exchange, new JsonWebKeySet(key).toJson()));
        server.createContext("/.well-known/openid-configuration", exchange -> respond(exchange, discoveryDocument()));
        server.createContext("/token/", exchange -> respond(exchange, sign(exchange.getRequestURI())));
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /// Returns the settings that make a service trust this provider.
    public Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>(Map.of(
                URL_SETTING,
                url(),
                "quarkus.oidc.client-id",
                "pgbaton",
                "quarkus.oidc.credentials.secret",
                "a-secret-of-this-test-and-of-nothing-else"));
        for (String role : List.of("viewer", "operator", "admin")) {
            settings.put("pgbaton.security.roles." + role + "-of-orders", role + ":orders-*");
            settings.put("pgbaton.security.roles." + role + "-of-all", role);
        }
        return settings;
    }

    /// Requests a token from the provider at `url` for a user who has the same name as the group.
    public static String token(String url, String group, Duration lifetime) throws IOException {
        URLConnection request = URI.create(url + "/token/" + group + "/" + lifetime.toSeconds())
                .toURL()
                .openConnection();
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        try (InputStream token = request.getInputStream()) {
            return new String(token.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private String discoveryDocument() {
        return """
                {"issuer":"%1$s","jwks_uri":"%1$s/keys","authorization_endpoint":"%1$s/ask",
                 "token_endpoint":"%1$s/token"}""".formatted(url());
    }

    private String sign(URI request) throws IOException {
        String[] segments = request.getPath().split("/", -1);
        long now = Instant.now().getEpochSecond();
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue(AlgorithmIdentifiers.RSA_USING_SHA256);
        token.setKeyIdHeaderValue(KEY_ID);
        token.setKey(key.getPrivateKey());
        token.setPayload("{\"iss\":\"%s\",\"sub\":\"%s\",%s,\"iat\":%d,\"exp\":%d}"
                .formatted(url(), segments[2], claimWith(segments[2]), now, now + Long.parseLong(segments[3])));
        try {
            return token.getCompactSerialization();
        } catch (JoseException e) {
            throw new IOException(e);
        }
    }

    /// Spreads the groups over the claims that Okta, Entra ID and Keycloak use.
    private static String claimWith(String group) {
        String roles = "\"roles\":[\"" + group + "\"]";
        return switch (group) {
            case "viewer-of-orders" -> roles;
            case "operator-of-orders" -> "\"groups\":[\"other\"],\"realm_access\":{" + roles + "}";
            case "admin-of-orders" -> "\"resource_access\":{\"pgbaton\":{" + roles + "}}";
            default -> "\"groups\":[\"" + group + "\"]";
        };
    }

    private static void respond(HttpExchange exchange, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
