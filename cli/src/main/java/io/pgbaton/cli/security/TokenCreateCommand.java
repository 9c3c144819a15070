package io.pgbaton.cli.security;

import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.TimeSpan;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.AccessRole;
import io.pgbaton.credentials.Grant;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton token create`: creates an access token for the services.
@Command(
        name = "create",
        description = {
            "Prints an access token that authenticates a user or application to the services. A viewer has read-only access. An operator can also run reversible operations that lose no data. An admin can run all operations. Run this command on the CA host.",
            "Anyone who has the token has its permissions. Create a separate token for each user, with the shortest practical lifetime."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton token create --role operator --clusters 'orders-*' --ttl 8h alice",
            "  pgbaton token create --role viewer --ttl 90d prometheus"
        })
public final class TokenCreateCommand implements Verb {

    @Parameters(
            arity = "0..1",
            paramLabel = "NAME",
            description = "Owner of the token, as recorded in the audit log (default: the current user)")
    private @Nullable String name;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            required = true,
            description = "Role to grant: viewer, operator or admin")
    private String role = "";

    @Option(
            names = "--clusters",
            paramLabel = "PATTERN[,...]",
            defaultValue = "*",
            description = "Clusters that the role applies to, such as orders-*,billing or team=payments (default: all)")
    private String clusters = "*";

    @Option(
            names = "--ttl",
            paramLabel = "LENGTH",
            defaultValue = "8h",
            description = "Lifetime of the token, such as 30min, 8h or 90d (default: ${DEFAULT-VALUE})")
    private String ttl = "8h";

    @Mixin
    private CaDirectoryOptions caDirectory = new CaDirectoryOptions();

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    /// The result for `--json`. `token` and `serial` are null in a dry run.
    record Created(
            String person,
            String role,
            String clusters,
            Instant until,
            @Nullable String serial,
            @Nullable String token) {}

    @Override
    public ExitCode call(Session session) {
        Grant grant = grant();
        Duration lifetime = TimeSpan.parse("--ttl", ttl);
        String person = name == null ? session.operator() : name;
        Created created = options.isDryRun()
                ? new Created(
                        person,
                        grant.role().word(),
                        grant.clusters(),
                        Instant.now().plus(lifetime),
                        null,
                        null)
                : create(session, person, grant, lifetime);
        if (options.isJson()) {
            session.printJson(created);
            return ExitCode.SUCCESS;
        }
        if (created.token() != null) {
            session.print(created.token());
        }
        session.progress((options.isDryRun() ? "dry run: " : "") + person + " has the " + created.role()
                + " role on clusters " + created.clusters() + " until "
                + session.screen().times().second(created.until()));
        return ExitCode.SUCCESS;
    }

    private Grant grant() {
        try {
            return new Grant(
                    AccessRole.named(role)
                            .orElseThrow(() -> CommandFailed.badConfig(
                                    "unknown role \"" + role + "\": expected viewer, operator or admin")),
                    clusters);
        } catch (IllegalArgumentException e) {
            throw CommandFailed.badConfig("--clusters " + e.getMessage());
        }
    }

    private Created create(Session session, String person, Grant grant, Duration lifetime) {
        CertificateAuthority authority = caDirectory.authority(session);
        TokenIssuer.IssuedToken issued = new TokenIssuer(authority).issue(person, grant, lifetime);
        caDirectory
                .operator(session)
                .record(
                        EventKind.ACCESS_GRANTED,
                        ClusterId.FLEET,
                        " created a token for " + person + ": " + grant.role().word() + " of " + grant.clusters()
                                + " until " + issued.until(),
                        Map.of("person", person, "token", issued.serial()));
        return new Created(
                person, grant.role().word(), grant.clusters(), issued.until(), issued.serial(), issued.text());
    }
}
