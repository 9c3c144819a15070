package io.pgbaton.credentials;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;

/// A snapshot of a [CredentialsFolder].
///
/// @param tls the key and certificate for TLS connections
/// @param records the key and certificate that sign Kafka records
public record Credentials(
        Identity identity, KeyPairOf tls, KeyPairOf records, TrustedAuthorities trusted, HeartbeatKeys heartbeats) {

    private static final byte[] PROBE = {'p', 'g', 'b', 'a', 't', 'o', 'n'};

    /// A certificate chain and its private key.
    public record KeyPairOf(List<X509Certificate> chain, PrivateKey key) {

        public KeyPairOf {
            chain = List.copyOf(chain);
        }

        public X509Certificate certificate() {
            return chain.getFirst();
        }

        /// Returns the JCA name of this key's signature algorithm.
        public String algorithm() {
            return algorithmOf(key.getAlgorithm());
        }

        public static String algorithmOf(String keyAlgorithm) {
            return switch (keyAlgorithm) {
                case "EC" -> "SHA256withECDSA";
                case "RSA" -> "SHA256withRSA";
                default -> "Ed25519";
            };
        }

        /// Whether the private key matches the certificate.
        public boolean isPair() {
            try {
                List<byte[]> probe = List.of(PROBE);
                return CertificateSignature.fits(
                        certificate().getPublicKey(), probe, CertificateSignature.of(key, probe));
            } catch (GeneralSecurityException e) {
                return false;
            }
        }

        @Override
        public String toString() {
            return "CertifiedKey[" + certificate().getSubjectX500Principal() + "]";
        }
    }

    /// Throws a [CredentialsProblem] that names the invalid file.
    public static Credentials read(CredentialsFolder folder) {
        folder.problem().ifPresent(problem -> {
            throw new CredentialsProblem(problem);
        });
        KeyPairOf tls = new KeyPairOf(PemFile.certificates(folder.certificate()), PemFile.key(folder.key()));
        KeyPairOf records =
                new KeyPairOf(PemFile.certificates(folder.recordCertificate()), PemFile.key(folder.recordKey()));
        requireMatch(tls, folder.certificate() + " and " + folder.key());
        requireMatch(records, folder.recordCertificate() + " and " + folder.recordKey());
        Identity identity = Identity.of(tls.certificate())
                .orElseThrow(
                        () -> new CredentialsProblem(
                                folder.certificate()
                                        + " is not a pgbaton certificate: create one with `pgbaton security` or `pgbaton node enrol`"));
        return new Credentials(
                identity,
                tls,
                records,
                new TrustedAuthorities(PemFile.certificates(folder.authorities()), revocations(folder)),
                HeartbeatKeys.read(folder.heartbeatKeys()));
    }

    /// Treats an unreadable list as a missing one ([LiveCredentials]).
    private static List<X509CRL> revocations(CredentialsFolder folder) {
        try {
            return PemFile.revocations(folder.revoked());
        } catch (CredentialsProblem e) {
            return List.of();
        }
    }

    Credentials keeping(TrustedAuthorities before) {
        return new Credentials(identity, tls, records, trusted.keeping(before), heartbeats);
    }

    /// The two files are replaced one after the other, so they can mismatch briefly.
    private static void requireMatch(KeyPairOf pair, String files) {
        if (!pair.isPair()) {
            throw new CredentialsProblem(files + " do not match");
        }
    }
}
