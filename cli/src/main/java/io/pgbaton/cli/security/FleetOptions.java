package io.pgbaton.cli.security;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.SecurityFolder;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.session.Session;
import io.pgbaton.credentials.Identity;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The `--folder` option, which selects the CA directory.
public final class FleetOptions {

    static final String USUAL = "/etc/pgbaton/security";

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "CA directory created by `security init` (default: PGBATON_SECURITY, or " + USUAL + ")")
    private @Nullable Path folder;

    public SecurityFolder fleet(Session session) {
        return new SecurityFolder(Optional.ofNullable(folder).orElseGet(() -> usual(session)));
    }

    static Path usual(Session session) {
        return Path.of(session.environment().getOrDefault("PGBATON_SECURITY", USUAL));
    }

    public Authority authority(Session session) {
        return Authority.open(fleet(session).authority(), InstantSource.system());
    }

    /// Parses an identity, such as `node/orders/1`, `service/monitor/s1`, `server/kafka-1` or
    /// `person/alice/operator/orders-*`.
    static Identity identity(String fleet, String words) {
        String uri = words.startsWith("pgbaton://") ? words : "pgbaton://" + fleet + "/" + words;
        return Identity.parse(uri)
                .filter(identity -> identity.fleet().equals(fleet))
                .orElseThrow(() -> CommandFailed.badConfig("\"" + words + "\" is not a valid identity in fleet " + fleet
                        + ": expected a value such as node/orders/1, service/monitor/s1, server/kafka-1 or"
                        + " person/alice/operator/orders-*"));
    }
}
