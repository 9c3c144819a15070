package io.pgbaton.credentials.renewal;

import java.io.IOException;
import java.security.KeyPair;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequestBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/// Builds a PKCS #10 certificate signing request in DER. The CA ignores the subject and determines the identity
/// itself.
public final class SigningRequest {

    private SigningRequest() {}

    /// `hosts` are host names and IP address literals.
    public static byte[] of(KeyPair pair, List<String> hosts) {
        PKCS10CertificationRequestBuilder request =
                new JcaPKCS10CertificationRequestBuilder(new X500Principal("CN=pgbaton"), pair.getPublic());
        String algorithm = pair.getPrivate().getAlgorithm().equals("EC") ? "SHA256withECDSA" : "Ed25519";
        try {
            if (!hosts.isEmpty()) {
                ExtensionsGenerator extensions = new ExtensionsGenerator();
                extensions.addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(
                                hosts.stream().map(SigningRequest::name).toArray(GeneralName[]::new)));
                request.addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate());
            }
            return request.build(new JcaContentSignerBuilder(algorithm).build(pair.getPrivate()))
                    .getEncoded();
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException("Failed to build a certificate signing request", e);
        }
    }

    private static GeneralName name(String host) {
        return new GeneralName(CertificateHosts.isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }
}
