package io.pgbaton.notifier.receiver.email;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.httpclient.PostRequest;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.Secret;
import io.pgbaton.notifier.receiver.SmtpConfig;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Obtains and caches the SMTP access token with the OAuth 2.0 client credentials grant (RFC 6749, section
/// 4.4).
final class OAuthTokens {

    private record Token(SmtpConfig.Login login, Secret value, Instant renewAt) {}

    private @Nullable Token cached;

    synchronized Secret get(SmtpConfig.Login login, SmtpConfig.OAuthClient client, DeliveryTransport transport)
            throws IOException, InterruptedException {
        Instant now = transport.clock().instant();
        if (cached != null && cached.login().equals(login) && now.isBefore(cached.renewAt())) {
            return cached.value();
        }
        String form = "grant_type=client_credentials&client_id=" + encoded(client.id()) + "&client_secret="
                + encoded(login.password().text()) + "&scope=" + encoded(client.scope());
        JsonNode response = parse(transport
                .clients()
                .http()
                .call("POST", PostRequest.of(client.tokenUrl(), "application/x-www-form-urlencoded", form)));
        if (!response.path("access_token").isTextual()) {
            throw new IOException("the response has no access_token");
        }
        cached = new Token(
                login,
                Secret.of(response.path("access_token").asText()),
                now.plusSeconds(response.path("expires_in").asInt() / 2));
        return cached.value();
    }

    synchronized void discard() {
        cached = null;
    }

    /// Drops the parser's message, which could quote a token.
    private static JsonNode parse(String json) {
        try {
            return JsonCodec.mapper().readTree(json);
        } catch (JsonProcessingException _) {
            return MissingNode.getInstance();
        }
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
