package io.pgbaton.agent.real;

import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A self-signed server certificate and an unrelated one, both stored next to the data directory.
record SelfSignedCertificates(Path own, Path key, Path foreign) {

    static SelfSignedCertificates createFor(TestNode node) throws IOException {
        Path directory = node.server.dataDirectory().resolveSibling("tls");
        Files.createDirectories(directory);
        SelfSignedCertificates certificates = new SelfSignedCertificates(
                directory.resolve("server.crt"), directory.resolve("server.key"), directory.resolve("foreign.crt"));
        sign(certificates.own(), certificates.key());
        sign(certificates.foreign(), directory.resolve("foreign.key"));
        OsUser.forServers().own(directory);
        return certificates;
    }

    private static void sign(Path certificate, Path key) {
        ExternalCommand.run(
                Duration.ofSeconds(60),
                List.of(
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "rsa:2048",
                        "-nodes",
                        "-days",
                        "2",
                        "-subj",
                        "/CN=localhost",
                        "-keyout",
                        key.toString(),
                        "-out",
                        certificate.toString()));
    }
}
