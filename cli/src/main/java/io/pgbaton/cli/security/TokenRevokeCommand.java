package io.pgbaton.cli.security;

import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.ClusterId;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `pgbaton token revoke`: revokes access tokens.
@Command(
        name = "revoke",
        description = {
            "Revokes one access token by serial number, or all tokens of a user. The revocation takes effect immediately on this host, and within five minutes elsewhere."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton token revoke alice",
            "  pgbaton token revoke 6f1c0e5a2b7d49d38a11c4e0f2b3a495"
        })
public final class TokenRevokeCommand implements Verb {

    @Parameters(paramLabel = "NAME|SERIAL", description = "User name or serial number, as shown by `security status`")
    private String target = "";

    @Mixin
    private CaDirectoryOptions caDirectory = new CaDirectoryOptions();

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Override
    public ExitCode call(Session session) {
        CertificateAuthority authority = caDirectory.authority(session);
        List<TokenIssuer.Holder> matching = new TokenIssuer(authority)
                .holders().stream()
                        .filter(holder -> holder.person().equals(target)
                                || holder.serial().equalsIgnoreCase(target))
                        .toList();
        if (matching.isEmpty()) {
            throw CommandFailed.badConfig(
                    "no valid token matches " + target + ": run `pgbaton security status` to list the tokens");
        }
        String person = matching.getFirst().person();
        List<BigInteger> serials = matching.stream()
                .map(holder -> new BigInteger(holder.serial(), 16))
                .toList();
        ChangeReport changes = new ChangeReport(session, options);
        changes.apply(
                "revoke " + matching.size() + " of " + person + "'s tokens",
                () -> caDirectory
                        .operator(session)
                        .revoke(() -> serials, ClusterId.FLEET, "tokens of " + person, Map.of("person", person)));
        return changes.finish();
    }
}
