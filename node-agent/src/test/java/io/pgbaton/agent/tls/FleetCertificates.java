package io.pgbaton.agent.tls;

import io.pgbaton.authority.CaDirectory;
import io.pgbaton.authority.CertificateAuthority;
import io.pgbaton.authority.CredentialsWriter;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.LiveCredentials;
import io.pgbaton.credentials.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// A fleet's CA and the credentials that it issued, each in its own subdirectory.
public record FleetCertificates(Path directory, CertificateAuthority authority) {

    private static final Duration ONE_DAY = Duration.ofDays(1);

    /// Creates a CA that is one year old.
    public static FleetCertificates in(Path directory, String fleet) {
        CaDirectory files = new CaDirectory(directory.resolve("authority"));
        CertificateAuthority.create(files, fleet, () -> Instant.now().minus(Duration.ofDays(365)));
        return new FleetCertificates(directory, CertificateAuthority.open(files, InstantSource.system()));
    }

    /// Issues a one-day certificate that expires after `remaining`. A negative duration gives an expired
    /// certificate.
    public CredentialsDirectory of(Identity identity, Duration remaining) {
        CertificateAuthority backdated = CertificateAuthority.open(
                authority.directory(), () -> Instant.now().plus(remaining).minus(ONE_DAY));
        return new CredentialsWriter(backdated, ONE_DAY)
                .write(identity, List.of("localhost"), directory.resolve(identity.commonName()));
    }

    public CredentialsDirectory node(String cluster, int node, Duration remaining) {
        return of(new Identity.Node(authority.fleet(), new ClusterId(cluster), new NodeId(node)), remaining);
    }

    public CredentialsDirectory of(Identity identity) {
        return new CredentialsWriter(authority, CredentialsWriter.DEFAULT_VALIDITY)
                .write(identity, List.of("localhost"), directory.resolve(identity.commonName()));
    }

    public CredentialsDirectory node(String cluster, int node) {
        return of(new Identity.Node(authority.fleet(), new ClusterId(cluster), new NodeId(node)));
    }

    public FleetTls tls(String cluster, int node) {
        return new FleetTls(new LiveCredentials(node(cluster, node)));
    }

    /// Revokes a certificate and copies the revocation list to `verifier`.
    public void revoke(CredentialsDirectory credentials, CredentialsDirectory verifier) throws IOException {
        authority.revoke(List.of(
                PemFile.certificates(credentials.certificate()).getFirst().getSerialNumber()));
        Files.copy(authority.directory().revoked(), verifier.revoked(), StandardCopyOption.REPLACE_EXISTING);
    }
}
