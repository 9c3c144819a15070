package io.pgbaton.notifier.httpclient;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// The URL and connection settings of a receiver. `toString` shows only the host, because the rest may be a secret.
public record HttpAddress(URI url, AddressPolicy addressPolicy, HttpTls tls) {

    /// The IP addresses that the host may resolve to.
    public enum AddressPolicy {
        PUBLIC_ONLY,
        PRIVATE_TOO
    }

    /// Returns the address of another path, with an optional query, on the same server.
    public HttpAddress at(String path) {
        return new HttpAddress(url.resolve(path), addressPolicy, tls);
    }

    boolean isSecure() {
        return "https".equalsIgnoreCase(url.getScheme());
    }

    int port() {
        return url.getPort() >= 0 ? url.getPort() : isSecure() ? 443 : 80;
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
        return url.getScheme() + "://" + url.getHost() + "/…";
    }
}
