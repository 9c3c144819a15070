package io.pgbaton.authority;

import io.pgbaton.credentials.CredentialsException;
import io.pgbaton.credentials.renewal.CertificateHosts;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.jspecify.annotations.Nullable;

/// The public key and hosts of a verified certificate signing request (PKCS #10). The subject and all other
/// attributes are ignored.
record ParsedSigningRequest(PublicKey key, List<String> hosts) {

    /// Throws a [CredentialsException] with a message for the client if the request is invalid.
    static ParsedSigningRequest parse(byte[] der) {
        try {
            JcaPKCS10CertificationRequest request = new JcaPKCS10CertificationRequest(der);
            PublicKey key = request.getPublicKey();
            if (!request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key))) {
                throw new CredentialsException("the signing request is not signed with its own key");
            }
            return new ParsedSigningRequest(key, hostsOf(request.getRequestedExtensions()));
        } catch (IOException | GeneralSecurityException | OperatorCreationException | PKCSException e) {
            throw unreadable();
        } catch (IllegalArgumentException | IllegalStateException | ClassCastException e) {
            // Bouncy Castle throws these for malformed input
            throw unreadable();
        }
    }

    private static CredentialsException unreadable() {
        return new CredentialsException("invalid signing request: expected PKCS #10 in DER format");
    }

    /// Returns an empty string for an IP address submitted as a DNS name, so that it is rejected.
    private static String dnsName(GeneralName name) {
        String host = String.valueOf(name.getName());
        return CertificateHosts.isAddress(host) ? "" : host;
    }

    private static List<String> hostsOf(@Nullable Extensions extensions) throws IOException {
        List<String> hosts = new ArrayList<>();
        if (extensions == null || extensions.getExtension(Extension.subjectAlternativeName) == null) {
            return hosts;
        }
        for (GeneralName name : GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName)
                .getNames()) {
            String host = switch (name.getTagNo()) {
                case GeneralName.dNSName -> dnsName(name);
                case GeneralName.iPAddress ->
                    InetAddress.getByAddress(
                                    ASN1OctetString.getInstance(name.getName()).getOctets())
                            .getHostAddress();
                default -> "";
            };
            if (!CertificateHosts.isHost(host)) {
                throw new CredentialsException(
                        "the signing request may contain only host names and IP addresses; the join token determines the identity");
            }
            hosts.add(host);
        }
        return hosts;
    }
}
