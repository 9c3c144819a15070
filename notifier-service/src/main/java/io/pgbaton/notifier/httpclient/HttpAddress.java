package io.pgbaton.notifier.httpclient;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/// The URL and connection settings of a receiver. `toString` shows only the host, because the rest may be a secret.
public record HttpAddress(
        URI url, AddressPolicy addressPolicy, HttpTls tls, Optional<ForwardProxy> proxy, Map<String, String> headers) {

    public HttpAddress(URI url, AddressPolicy addressPolicy, HttpTls tls) {
        this(url, addressPolicy, tls, Optional.empty(), Map.of());
    }

    /// The IP addresses that the host may resolve to.
    public enum AddressPolicy {
        PUBLIC_ONLY,
        PRIVATE_TOO
    }

    /// Appends an API path such as `/v2/alerts`, with an optional query, to the URL's own path. The URL may already
    /// end with an API path, as it does in the vendors' examples.
    public HttpAddress at(String path) {
        String base = url.getRawPath().replaceFirst("(/v2(/alerts|/enqueue|/change/enqueue)?)?/*$", "");
        boolean repeatsApi = path.startsWith("/api/") && url.getRawPath().startsWith(base + "/v2");
        String query = url.getRawQuery() == null ? "" : (path.contains("?") ? "&" : "?") + url.getRawQuery();
        URI resource = URI.create(url.getScheme() + "://" + url.getRawAuthority()
                + (repeatsApi ? base.replaceFirst("/api$", "") : base) + path + query);
        return new HttpAddress(resource, addressPolicy, tls, proxy, headers);
    }

    public String host() {
        return url.getHost() == null ? HttpUrls.host(url) : url.getHost();
    }

    boolean isSecure() {
        return "https".equalsIgnoreCase(url.getScheme());
    }

    int port() {
        return url.getPort() >= 0 ? url.getPort() : HttpUrls.port(url, isSecure() ? 443 : 80);
    }

    /// Returns the path including the query.
    String path() {
        String path = url.getRawPath() == null || url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        return url.getRawQuery() == null ? path : path + "?" + url.getRawQuery();
    }

    /// Returns a hash that identifies the URL without revealing it.
    public String fingerprint() {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256").digest(url.toString().getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Required algorithm is unavailable: SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return url.getScheme() + "://" + host() + "/…";
    }
}
