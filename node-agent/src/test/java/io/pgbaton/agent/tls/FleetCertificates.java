package io.pgbaton.agent.tls;

import io.pgbaton.authority.Authority;
import io.pgbaton.authority.AuthorityFolder;
import io.pgbaton.authority.NewCredentials;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.CredentialsFolder;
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
public record FleetCertificates(Path folder, Authority authority) {

    private static final Duration A_DAY = Duration.ofDays(1);

    /// Creates a CA that is one year old.
    public static FleetCertificates in(Path folder, String fleet) {
        AuthorityFolder files = new AuthorityFolder(folder.resolve("authority"));
        Authority.create(files, fleet, () -> Instant.now().minus(Duration.ofDays(365)));
        return new FleetCertificates(folder, Authority.open(files, InstantSource.system()));
    }

    /// Issues a one-day certificate that expires after `remaining`. A negative duration gives an expired
    /// certificate.
    public CredentialsFolder of(Identity identity, Duration left) {
        Authority then = Authority.open(
                authority.folder(), () -> Instant.now().plus(left).minus(A_DAY));
        return new NewCredentials(then, A_DAY)
                .write(identity, List.of("localhost"), folder.resolve(identity.commonName()));
    }

    public CredentialsFolder node(String cluster, int node, Duration left) {
        return of(new Identity.Node(authority.fleet(), new ClusterId(cluster), new NodeId(node)), left);
    }

    public CredentialsFolder of(Identity identity) {
        return new NewCredentials(authority, NewCredentials.USUAL_LIFE)
                .write(identity, List.of("localhost"), folder.resolve(identity.commonName()));
    }

    public CredentialsFolder node(String cluster, int node) {
        return of(new Identity.Node(authority.fleet(), new ClusterId(cluster), new NodeId(node)));
    }

    public FleetTls tls(String cluster, int node) {
        return new FleetTls(new LiveCredentials(node(cluster, node)));
    }

    /// Revokes a certificate and copies the revocation list to `verifier`.
    public void revoke(CredentialsFolder one, CredentialsFolder known) throws IOException {
        authority.revoke(
                List.of(PemFile.certificates(one.certificate()).getFirst().getSerialNumber()));
        Files.copy(authority.folder().revoked(), known.revoked(), StandardCopyOption.REPLACE_EXISTING);
    }
}
