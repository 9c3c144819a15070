package io.pgbaton.monitor.api;

import com.sun.net.httpserver.HttpServer;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/// As much of a provider of logins as its tokens need: its description and its key. Each role is a group for
/// `orders-*` and one for all clusters. [Keycloak] is a real one, and takes minutes.
public final class StandInProvider implements QuarkusTestResourceLifecycleManager {

    private static final String KEY = "pgbaton.test.provider-key";
    private static final String ADDRESS = "quarkus.oidc.auth-server-url";

    private @Nullable HttpServer server;

    @Override
    public Map<String, String> start() {
        try {
            RsaJsonWebKey key = RsaJwkGenerator.generateJwk(2048);
            key.setKeyId("one");
            System.setProperty(KEY, key.toJson(JsonWebKey.OutputControlLevel.INCLUDE_PRIVATE));
            HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server = http;
            String url = "http://127.0.0.1:" + http.getAddress().getPort();
            answer(http, "/keys", new JsonWebKeySet(key).toJson());
            answer(http, "/.well-known/openid-configuration", """
                    {"issuer":"%1$s","jwks_uri":"%1$s/keys","authorization_endpoint":"%1$s/ask",
                     "token_endpoint":"%1$s/token"}""".formatted(url));
            http.start();
            Map<String, String> settings = new HashMap<>(Map.of(
                    ADDRESS,
                    url,
                    "quarkus.oidc.client-id",
                    "pgbaton",
                    "quarkus.oidc.credentials.secret",
                    Keycloak.SECRET));
            for (String role : List.of("viewer", "operator", "admin")) {
                settings.put("pgbaton.security.roles." + role + "-of-orders", role + ":orders-*");
                settings.put("pgbaton.security.roles." + role + "-of-all", role);
            }
            return settings;
        } catch (IOException | JoseException e) {
            throw new IllegalStateException("no provider of logins", e);
        }
    }

    private static void answer(HttpServer http, String path, String json) {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        http.createContext(path, exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }

    /// Of somebody who is called as his group is.
    static String token(String group, Duration life) throws JoseException {
        JsonWebSignature token = new JsonWebSignature();
        token.setAlgorithmHeaderValue(AlgorithmIdentifiers.RSA_USING_SHA256);
        token.setKeyIdHeaderValue("one");
        token.setKey(
                PublicJsonWebKey.Factory.newPublicJwk(System.getProperty(KEY)).getPrivateKey());
        long now = Instant.now().getEpochSecond();
        token.setPayload("{\"iss\":\"%s\",\"sub\":\"%s\",\"groups\":[\"%s\"],\"iat\":%d,\"exp\":%d}"
                .formatted(
                        ConfigProvider.getConfig().getValue(ADDRESS, String.class),
                        group,
                        group,
                        now,
                        now + life.toSeconds()));
        return token.getCompactSerialization();
    }

    @Override
    public void stop() {
        if (server != null) {
            server.stop(0);
        }
    }
}
