package io.pgbaton.cli.security;

import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.SecurityDirectory;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import io.pgbaton.credentials.Identity;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The `--folder` option, which selects the CA directory.
public final class CaDirectoryOptions {

    static final String DEFAULT_DIRECTORY = "/etc/pgbaton/security";

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description =
                    "CA directory created by `security init` (default: PGBATON_SECURITY, or " + DEFAULT_DIRECTORY + ")")
    private @Nullable Path directory;

    public SecurityDirectory fleet(Session session) {
        return new SecurityDirectory(Optional.ofNullable(directory).orElseGet(() -> defaultDirectory(session)));
    }

    static Path defaultDirectory(Session session) {
        return Path.of(session.environment().getOrDefault("PGBATON_SECURITY", DEFAULT_DIRECTORY));
    }

    public CertificateAuthority authority(Session session) {
        return CertificateAuthority.open(fleet(session).authority(), InstantSource.system());
    }

    CaOperator operator(Session session) {
        return new CaOperator(fleet(session), session.operator());
    }

    /// Parses an identity, such as `node/orders/1`, `service/monitor/s1`, `server/kafka-1` or
    /// `person/alice/operator/orders-*`.
    static Identity identity(String fleet, String text) {
        String uri = text.startsWith("pgbaton://") ? text : "pgbaton://" + fleet + "/" + text;
        return Identity.parse(uri)
                .filter(identity -> identity.fleet().equals(fleet))
                .orElseThrow(() -> CommandFailed.badConfig("\"" + text + "\" is not a valid identity in fleet " + fleet
                        + ": expected a value such as node/orders/1, service/monitor/s1, server/kafka-1 or"
                        + " person/alice/operator/orders-*"));
    }
}
