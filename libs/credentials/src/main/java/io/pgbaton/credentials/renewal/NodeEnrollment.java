package io.pgbaton.credentials.renewal;

import java.security.GeneralSecurityException;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.PrivateFile;
import io.pgbaton.credentials.TrustedAuthorities;
import java.io.IOException;
import java.net.Socket;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Obtains a node's first credentials with a [JoinToken]. The host trusts no CA yet, so it downloads the CA
/// certificates and selects the one that matches the token's fingerprint. It then sends the token only to a server
/// with a failover service certificate from that CA.
public record NodeEnrollment(JoinToken token) {

    public sealed interface Outcome {}

    public record Enrolled(Identity identity, Instant until) implements Outcome {}

    /// `unreachable` is true if no service responded, in which case the enrollment can be repeated.
    public record NotEnrolled(String reason, boolean unreachable) implements Outcome {}

    /// The node identity in the host's agent.conf.
    public record ConfiguredNode(ClusterId cluster, NodeId node) {}

    /// Enrolls the node and writes all its credentials. `hosts` are the node's host names and addresses.
    public Outcome join(Optional<ConfiguredNode> configured, List<String> hosts, CredentialsDirectory directory) {
        return switch (new IssuerClient(token.issuer(), new UnverifiedTrustManager()).authorities()) {
            case IssuerClient.Success(IssuedCredentials trustMaterial) ->
                join(trustMaterial, configured, hosts, directory);
            case IssuerClient.Refused(String reason) -> new NotEnrolled(reason, false);
            case IssuerClient.Unavailable(String reason) ->
                new NotEnrolled("the failover service is unreachable: " + reason, true);
        };
    }

    private Outcome join(
            IssuedCredentials trustMaterial,
            Optional<ConfiguredNode> configured,
            List<String> hosts,
            CredentialsDirectory directory) {
        try {
            Optional<X509Certificate> authority = IssuedCredentials.read(trustMaterial.authorities()).stream()
                    .filter(candidate -> JoinToken.fingerprint(candidate).equals(token.authority()))
                    .findFirst();
            if (authority.isEmpty()) {
                return new NotEnrolled(
                        token.issuer() + " is not the failover service that issued the token: its CA does not match",
                        false);
            }
            X509ExtendedTrustManager trust = new TrustedAuthorities(List.of(authority.get()), List.of()).trustManager();
            PendingKey pending = PendingKey.in(directory);
boolean retry = pending.exists();
KeyPair pair = pending.loadOrCreate();
            JoinRequest request = new JoinRequest(
                    token.id(),
                    token.secret(),
                    configured.map(ConfiguredNode::cluster).orElse(null),
                    configured.map(ConfiguredNode::node).orElse(null),
                    SigningRequest.of(pair, hosts));
            Outcome outcome = switch (new IssuerClient(token.issuer(), trust).join(request)) {
                case IssuerClient.Success(IssuedCredentials issued) -> write(issued, pair, directory);
                case IssuerClient.Refused(String reason) -> new NotEnrolled(reason, false);
                case IssuerClient.Unavailable(String reason) ->
                    new NotEnrolled("the failover service is unreachable: " + reason, true);
            };
if (!(outcome instanceof NotEnrolled failure && (retry || failure.unreachable()))) { pending.delete(); }
return outcome;
} catch (GeneralSecurityException | IOException e) {
            return new NotEnrolled(
                    "failed to write the credentials to " + directory.path() + ": " + e.getMessage(), false);
        }
    }

    private Outcome write(IssuedCredentials issued, KeyPair pair, CredentialsDirectory directory)
            throws CertificateException, IOException {
        List<X509Certificate> certificates = IssuedCredentials.read(issued.certificates());
        Optional<Identity> identity = certificates.stream().findFirst().flatMap(Identity::of);
        if (identity.isEmpty() || !new Credentials.CertifiedKey(certificates, pair.getPrivate()).keyMatches()) {
            return new NotEnrolled(
                    "the failover service returned a certificate that does not match the request", false);
        }
        
        issued.writeTrust(directory);
        PemFile.write(directory.issuer(), token.issuer() + "\n");
        directory.tls().replace(KeyPairs.toPem(pair.getPrivate()), PemFile.encode(certificates.getFirst()));
        return new Enrolled(
                identity.get(), certificates.getFirst().getNotAfter().toInstant());
    }

    /// Accepts any server. Used only to download CA certificates, which are then checked against the token's
    /// fingerprint. No secret is sent over such a connection.
    private static final class UnverifiedTrustManager extends X509ExtendedTrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
