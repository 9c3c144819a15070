package io.pgbaton.agent.tls;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Locates the host's OpenSSL CA bundle.
public final class SystemRoots {

    /// The `sslrootcert` value that selects the bundle in libpq.
    public static final String KEYWORD = "system";

    private static final List<String> STANDARD_LOCATIONS = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private SystemRoots() {}

    public static Optional<Path> file() {
        return Stream.concat(Stream.ofNullable(System.getenv("SSL_CERT_FILE")), STANDARD_LOCATIONS.stream())
                .map(Path::of)
                .filter(Files::isReadable)
                .findFirst();
    }
}
