package io.pgbaton.agent.http;

import io.pgbaton.credentials.Identity;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A fully received HTTP request.
///
/// @param query the raw query string, or an empty string
/// @param headers the headers, with case-insensitive names
/// @param caller the identity in the client certificate; empty without a valid one
public record WebRequest(
        String method, String path, String query, Map<String, String> headers, String body, Optional<Identity> caller) {

    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /// Returns a decoded query parameter.
    public Optional<String> parameter(String name) {
        return Stream.of(query.split("&", -1))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8))
                .findFirst();
    }
}
