package io.pgbaton.notifier.config.section;

import io.pgbaton.contracts.text.PrintableText;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// Parses the authentication and the additional headers of an HTTP receiver.
public record HttpHeadersReader(SecretReader secrets) {

    static final List<KeyDefinition> KEYS = List.of(
            KeyDefinition.text("user", "user name for basic authentication"),
            KeyDefinition.text("password", "reference to the password for basic authentication"),
            KeyDefinition.text("bearer-token", "reference to a bearer token"),
            KeyDefinition.map("headers", "additional HTTP headers; specify secrets as ${env:NAME} or ${file:PATH}"));

    private static final String AUTHORIZATION = "authorization";
    private static final Pattern CREDENTIALS =
            Pattern.compile(".*(authorization|token|key|secret|password|cookie).*", Pattern.CASE_INSENSITIVE);

    /// Returns the `headers` of an entry with their references unresolved.
    public static Map<String, String> unresolved(ConfigNode to) throws InvalidSubscriptionsException {
        Map<String, String> headers = to.at("headers").texts("[A-Za-z0-9-]+");
        for (Map.Entry<String, String> header : headers.entrySet()) {
            if (CREDENTIALS.matcher(header.getKey()).matches()
                    && !header.getValue().contains("${")) {
                throw to.at("headers")
                        .at(header.getKey())
                        .invalid("inline secrets are not allowed; use ${env:NAME} or ${file:PATH}");
            }
        }
        return headers;
    }

    Map<String, String> read(ConfigNode to) throws InvalidSubscriptionsException {
        Map<String, String> headers = new HashMap<>();
        for (Map.Entry<String, String> header : unresolved(to).entrySet()) {
            headers.put(
                    header.getKey().toLowerCase(Locale.ROOT),
                    PrintableText.of(secrets.interpolate(to.at("headers").at(header.getKey()), header.getValue())));
        }
        if (to.at("user").isPresent() || to.at("password").isPresent()) {
            authorize(to, headers, "Basic " + basic(to.at("user").text(), secrets.referenced(to.at("password"))));
        }
        if (to.at("bearer-token").isPresent()) {
            authorize(to, headers, "Bearer " + secrets.referenced(to.at("bearer-token")));
        }
        return Map.copyOf(headers);
    }

    /// Encodes credentials for basic authentication, and registers both forms as secrets.
    String basic(String user, String password) {
        String encoded = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        secrets.known().add(password);
        secrets.known().add(encoded);
        return encoded;
    }

    private static void authorize(ConfigNode to, Map<String, String> headers, String value)
            throws InvalidSubscriptionsException {
        if (headers.put(AUTHORIZATION, value) != null) {
            throw to.invalid("user, bearer-token and an Authorization header are mutually exclusive");
        }
    }
}
