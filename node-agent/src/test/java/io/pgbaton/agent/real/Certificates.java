package io.pgbaton.agent.real;

import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.OsUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A self-signed server certificate and an unrelated one, both stored next to the data directory.
record Certificates(Path own, Path key, Path foreign) {

    static Certificates beside(TestNode node) throws IOException {
        Path folder = node.server.dataDirectory().resolveSibling("tls");
        Files.createDirectories(folder);
        Certificates made = new Certificates(
                folder.resolve("server.crt"), folder.resolve("server.key"), folder.resolve("foreign.crt"));
        sign(made.own(), made.key());
        sign(made.foreign(), folder.resolve("foreign.key"));
        OsUser.forServers().own(folder);
        return made;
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
