package io.pgbaton.cli.security;

import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.IssuedCertificates;
import io.pgbaton.authority.JoinTokens;
import io.pgbaton.authority.NodeAdmissions;
import io.pgbaton.authority.TokenIssuer;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `pgbaton security revoke`: revokes certificates.
@Command(
        name = "revoke",
        description = {
            "Revokes all certificates of an identity, or one certificate by serial number. Other components then reject the certificates. Records signed before the revocation remain valid.",
            "The revocation takes effect immediately on this host, and within five minutes elsewhere. To give the component new credentials, use `pgbaton security join` or `pgbaton security issue`."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton security revoke node/orders/1",
            "  pgbaton security revoke person/alice/operator/orders-*    Also revokes the user's tokens",
            "  pgbaton security revoke 6f1c0e5a2b7d49d38a11c4e0f2b3a495"
        })
public final class SecurityRevokeCommand implements Verb {

    @Parameters(
            paramLabel = "IDENTITY|SERIAL",
            description = "Identity or serial number, as shown by `security status`")
    private String target = "";

    @Mixin
    private CaDirectoryOptions caDirectory = new CaDirectoryOptions();

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Override
    public ExitCode call(Session session) {
        CertificateAuthority authority = caDirectory.authority(session);
        authority.directory().requireCaHost();
        ChangeReport changes = new ChangeReport(session, options);
        if (target.matches("[0-9a-fA-F]{16,40}")) {
            Path copy =
                    authority.directory().issued().resolve(IssuedCertificates.hex(new BigInteger(target, 16)) + ".crt");
            if (Files.exists(copy)
                    && Identity.of(PemFile.certificate(copy)).orElse(null) instanceof Identity.Node node) {
                withdrawJoinToken(session, authority, changes, node);
            }
            revoke(session, changes, target, ClusterId.FLEET, () -> List.of(new BigInteger(target, 16)));
            return changes.finish();
        }
        Identity identity = CaDirectoryOptions.identity(authority.fleet(), target);
        if (identity instanceof Identity.Node node) {
            withdrawJoinToken(session, authority, changes, node);
        }
        List<BigInteger> serials = notRevoked(authority, identity);
        if (serials.isEmpty() && changes.isEmpty()) {
            throw CommandFailed.badConfig(identity.uri() + " has no valid certificate: see `pgbaton security status`");
        }
        ClusterId cluster = identity instanceof Identity.Node node ? node.cluster() : ClusterId.FLEET;
        if (!serials.isEmpty()) {
            // Look up the certificates again while revoking, because an attacker may have renewed one in the
            // meantime.
            revoke(session, changes, identity.uri(), cluster, () -> notRevoked(authority, identity));
        }
        changes.addNextStep(
                "Kafka does not check the revocation list or close existing connections. Restart the brokers if an attacker could flood Kafka (see docs/security/key-rotation.md)");
        return changes.finish();
    }

    /// Withdraws the node's join token. This must happen first, or the token could be used during the revocation.
    private void withdrawJoinToken(
            Session session, CertificateAuthority authority, ChangeReport changes, Identity.Node node) {
        NodeAdmissions admissions = new NodeAdmissions(authority.directory(), authority.clock());
        if (admissions.isAdmitted(node)) {
            changes.apply("withdraw the admission of " + node.uri(), () -> admissions.withdraw(node));
            changes.addNextStep(
                    "If the host is compromised, run `pgbaton token join --revoke-all` and `pgbaton token revoke pgbaton-join`");
        }
        JoinTokens tokens = new JoinTokens(authority.directory(), authority.clock());
        if (tokens.isOpen(node.cluster(), node.node())) {
            changes.apply("withdraw the unused join token of " + node.uri(), () -> {
                tokens.withdraw(node.cluster(), node.node());
                caDirectory
                        .operator(session)
                        .record(
                                EventKind.CREDENTIALS_REVOKED,
                                node.cluster(),
                                " withdrew the join token of " + node.uri(),
                                Map.of("identity", node.uri()));
            });
        }
    }

    /// Returns the serial numbers of the identity's unrevoked certificates and access tokens.
    private static List<BigInteger> notRevoked(CertificateAuthority authority, Identity identity) {
        List<BigInteger> serials = new ArrayList<>(new IssuedCertificates(authority.directory())
                .notRevoked(identity).stream()
                        .map(X509Certificate::getSerialNumber)
                        .toList());
        if (identity instanceof Identity.Person person) {
            new TokenIssuer(authority)
                    .holders().stream()
                            .filter(holder -> holder.person().equals(person.name()))
                            .forEach(holder -> serials.add(new BigInteger(holder.serial(), 16)));
        }
        return serials;
    }

    private void revoke(
            Session session,
            ChangeReport changes,
            String owner,
            ClusterId cluster,
            Supplier<List<BigInteger>> serials) {
        changes.apply(
                "revoke " + owner + " (credentials affected: " + serials.get().size() + ")",
                () -> caDirectory
                        .operator(session)
                        .revoke(serials, cluster, "the certificates of " + owner, Map.of("identity", owner)));
    }
}
