package io.pgbaton.authority;

import io.pgbaton.credentials.Credentials;
import io.pgbaton.credentials.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CRLConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// A CA certificate and its private key.
record SigningAuthority(X509Certificate certificate, PrivateKey key) {

    private static final String SIGNATURE_ALGORITHM = "SHA256withECDSA";

    /// Returns the CAs whose keys are available: normally one, and two during a rotation.
    static List<SigningAuthority> all(CaDirectory directory) {
        List<X509Certificate> trusted = PemFile.certificates(directory.certificates());
        return Stream.of(directory.key(), directory.nextKey(), directory.formerKey())
                .filter(SigningAuthority::isPresent)
                .flatMap(key -> find(trusted, key).stream())
                .toList();
    }

    /// An empty file marks a lost key.
    private static boolean isPresent(Path key) {
        try {
            return Files.exists(key) && Files.size(key) > 0;
        } catch (IOException e) {
            return false;
        }
    }

    /// Returns the CA in `trusted` whose key is in `file`.
    static Optional<SigningAuthority> find(List<X509Certificate> trusted, Path file) {
        PrivateKey key = PemFile.key(file);
        return trusted.stream()
                .filter(candidate -> new Credentials.CertifiedKey(List.of(candidate), key).keyMatches())
                .findFirst()
                .map(candidate -> new SigningAuthority(candidate, key));
    }

    X509Certificate sign(X509v3CertificateBuilder builder) throws GeneralSecurityException {
        return sign(builder, key);
    }

    static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key) throws GeneralSecurityException {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder(SIGNATURE_ALGORITHM).build(key)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException("signing failed: " + e.getMessage(), e);
        }
    }

    X509CRL sign(X509v2CRLBuilder builder) throws GeneralSecurityException {
        try {
            return new JcaX509CRLConverter()
                    .getCRL(builder.build(new JcaContentSignerBuilder(SIGNATURE_ALGORITHM).build(key)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException("signing failed: " + e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return "SigningAuthority[" + certificate.getSubjectX500Principal() + "]";
    }
}
