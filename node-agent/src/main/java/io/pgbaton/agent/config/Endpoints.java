package io.pgbaton.agent.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Parses the addresses in a configuration: `host:port`, `[2001:db8::1]:port` and `http://host:port`.
final class Endpoints {

    private static final int MAX_PORT = 65535;
    private static final String ANY = "0.0.0.0";

    private Endpoints() {}

    /// A host, without brackets, and a port.
    record Endpoint(String host, int port) {

        /// Returns the host as written in a URL or before a port.
        String urlHost() {
            return host.contains(":") ? "[" + host + "]" : host;
        }

        /// Replaces `*` with the wildcard address. It means all addresses, as in PostgreSQL's
        /// `listen_addresses`, but does not resolve as a name.
        Endpoint toListenOn() {
            return host.equals("*") ? new Endpoint(ANY, port) : this;
        }
    }

    static Optional<Endpoint> endpoint(String text) {
        int colon = text.lastIndexOf(':');
        if (colon <= 0) {
            return Optional.empty();
        }
        String address = text.substring(0, colon);
        boolean bracketed = address.startsWith("[") && address.endsWith("]");
        String host = bracketed ? address.substring(1, address.length() - 1) : address;
        boolean plain = !host.isEmpty() && host.chars().noneMatch(Endpoints::isForbidden);
        // A host that contains a colon is an IPv6 address and must be in brackets.
        return plain && host.contains(":") == bracketed
                ? port(text.substring(colon + 1)).map(port -> new Endpoint(host, port))
                : Optional.empty();
    }

    private static boolean isForbidden(int c) {
        return Character.isWhitespace(c) || c == '[' || c == ']' || c == ',' || c == '/' || c == '@';
    }

    /// Parses a decimal port from 1 to 65535.
    static Optional<Integer> port(String text) {
        boolean digits = !text.isEmpty() && text.length() <= 5 && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return digits
                ? Optional.of(Integer.valueOf(text)).filter(port -> port > 0 && port <= MAX_PORT)
                : Optional.empty();
    }

    /// Normalizes a comma-separated list for Kafka's clients. Returns empty if any element is invalid.
    static Optional<String> endpoints(String list) {
        List<Optional<Endpoint>> all = Stream.of(list.split(",", -1))
                .map(String::strip)
                .map(Endpoints::endpoint)
                .toList();
        return all.stream().allMatch(Optional::isPresent)
                ? Optional.of(all.stream()
                        .flatMap(Optional::stream)
                        .map(address -> address.urlHost() + ":" + address.port())
                        .collect(Collectors.joining(",")))
                : Optional.empty();
    }

    static boolean isUrl(String text) {
        try {
            URI url = new URI(text);
            boolean web = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
            return web && url.getHost() != null && url.getPort() != 0 && url.getPort() <= MAX_PORT;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
