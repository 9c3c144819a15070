package io.pgbaton.credentials.renewal;

import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.credentials.ControlHosts;
import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.CredentialsDirectory;
import io.pgbaton.credentials.Identity;
import io.pgbaton.credentials.PemFile;
import io.pgbaton.credentials.TrustedAuthorities;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Obtains a node's first credentials with a [JoinToken]. The host trusts no CA yet, so it downloads the CA
/// certificates and selects the one that matches the token's fingerprint. It then sends the token only to a server
/// with a failover service certificate from that CA.
public record NodeEnrollment(JoinToken token) {

    /// The node identity in the host's agent.conf.
    public record ConfiguredNode(ClusterId cluster, NodeId node) {}

    /// Enrolls the node and writes all its credentials. `hosts` are the node's host names and addresses.
    public void join(Optional<ConfiguredNode> configured, List<String> hosts, CredentialsDirectory directory)
            throws Failure {
        try {
            IssuerClient issuer = verifiedIssuer();
            PendingKey pending = PendingKey.in(directory);
            boolean retry = pending.exists();
            KeyPair pair = pending.loadOrCreate();
            JoinRequest request = new JoinRequest(
                    token.id(),
                    token.secret(),
                    configured.map(ConfiguredNode::cluster).orElse(null),
                    configured.map(ConfiguredNode::node).orElse(null),
                    SigningRequest.of(pair, hosts));
            IssuerClient.Reply<IssuedCredentials> reply = issuer.join(request);
            if (reply instanceof IssuerClient.Refused && !retry) {
                pending.delete();
            }
            boolean written = write(valueOf(reply), pair, directory);
            pending.delete();
            if (!written) {
                throw new Failure("the failover service returned a certificate that does not match the request", false);
            }
        } catch (GeneralSecurityException | IOException e) {
            throw new Failure("failed to write the credentials to " + directory.path() + ": " + e.getMessage(), false);
        }
    }

    /// Asks for a place in a cluster. The token must be one of `pgbaton token join`.
    public NodeAdmission admit(AdmissionRequest.Applicant applicant, boolean dryRun) throws Failure {
        return valueOf(verifiedIssuer().admit(new AdmissionRequest(token.id(), token.secret(), applicant, dryRun)));
    }

    /// Asks to become a control host. The token must be one of `pgbaton control invite`.
    public CaCopy admitControlHost(String host, String nonce, boolean dryRun) throws Failure {
        return valueOf(verifiedIssuer().admit(new ControlHostRequest(token.id(), token.secret(), host, nonce, dryRun)));
    }

    /// A request that was refused or got no response. If the service was unreachable, it can be repeated.
    public static final class Failure extends Exception {
        private final boolean unreachable;

        private Failure(String reason, boolean unreachable) {
            super(reason);
            this.unreachable = unreachable;
        }

        public boolean isUnreachable() {
            return unreachable;
        }
    }

    private static <T> T valueOf(IssuerClient.Reply<T> reply) throws Failure {
        return switch (reply) {
            case IssuerClient.Success<T>(T value) -> value;
            case IssuerClient.Refused<T>(String reason) -> throw new Failure(reason, false);
            case IssuerClient.Unavailable<T>(String reason) ->
                throw new Failure("the failover service is unreachable: " + reason, true);
        };
    }

    private IssuerClient verifiedIssuer() throws Failure {
        IssuedCredentials offered =
                valueOf(new IssuerClient(token.issuer(), new UnverifiedTrustManager()).authorities());
        try {
            X509Certificate authority = IssuedCredentials.read(offered.authorities()).stream()
                    .filter(candidate -> JoinToken.fingerprint(candidate).equals(token.authority()))
                    .findFirst()
                    .orElseThrow(() -> new Failure(
                            token.issuer()
                                    + " is not the failover service that issued the token: its CA does not match",
                            false));
            return new IssuerClient(
                    token.issuer(), new TrustedAuthorities(List.of(authority), List.of()).trustManager());
        } catch (CertificateException e) {
            throw new Failure(token.issuer() + " returned an invalid certificate: " + e.getMessage(), false);
        }
    }

    /// Returns false if the certificate does not match the request.
    private boolean write(IssuedCredentials issued, KeyPair pair, CredentialsDirectory directory)
            throws CertificateException, IOException {
        List<X509Certificate> certificates = IssuedCredentials.read(issued.certificates());
        Optional<Identity> identity = certificates.stream().findFirst().flatMap(Identity::of);
        if (identity.isEmpty() || !new Credentials.CertifiedKey(certificates, pair.getPrivate()).keyMatches()) {
            return false;
        }

        PemFile.write(directory.issuer(), token.issuer() + "\n");
        Files.deleteIfExists(ControlHosts.in(directory.path()).path());
        issued.writeTrust(directory);
        directory.tls().replace(KeyPairs.toPem(pair.getPrivate()), PemFile.encode(certificates.getFirst()));
        return true;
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
