package io.pgbaton.credentials;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;

/// A snapshot of a [CredentialsDirectory].
///
/// @param tls the key and certificate for TLS connections
/// @param records the key and certificate that sign Kafka records
public record Credentials(
        Identity identity,
        CertifiedKey tls,
        CertifiedKey records,
        TrustedAuthorities trusted,
        HeartbeatKeys heartbeats) {

    private static final byte[] PROBE = {'p', 'g', 'b', 'a', 't', 'o', 'n'};

    /// A certificate chain and its private key.
    public record CertifiedKey(List<X509Certificate> chain, PrivateKey key) {

        public CertifiedKey {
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
        public boolean keyMatches() {
            try {
                List<byte[]> probe = List.of(PROBE);
                return CertificateSignature.verify(
                        certificate().getPublicKey(), probe, CertificateSignature.sign(key, probe));
            } catch (GeneralSecurityException e) {
                return false;
            }
        }

        @Override
        public String toString() {
            return "CertifiedKey[" + certificate().getSubjectX500Principal() + "]";
        }
    }

    /// Throws a [CredentialsException] that names the invalid file.
    public static Credentials read(CredentialsDirectory directory) {
        directory.problem().ifPresent(problem -> {
            throw new CredentialsException(problem);
        });
        CertifiedKey tls =
                new CertifiedKey(PemFile.certificates(directory.certificate()), PemFile.key(directory.key()));
        CertifiedKey records = new CertifiedKey(
                PemFile.certificates(directory.recordCertificate()), PemFile.key(directory.recordKey()));
        requireMatch(tls, directory.certificate() + " and " + directory.key());
        requireMatch(records, directory.recordCertificate() + " and " + directory.recordKey());
        Identity identity = Identity.of(tls.certificate())
                .orElseThrow(() -> new CredentialsException(directory.certificate()
                        + " is not a pgbaton certificate: create one with `pgbaton security` or `pgbaton node enrol`"));
        return new Credentials(
                identity,
                tls,
                records,
                new TrustedAuthorities(PemFile.certificates(directory.authorities()), revocations(directory)),
                HeartbeatKeys.read(directory.heartbeatKeys()));
    }

    /// Treats an unreadable list as a missing one ([LiveCredentials]).
    private static List<X509CRL> revocations(CredentialsDirectory directory) {
        try {
            return PemFile.revocations(directory.revoked());
        } catch (CredentialsException e) {
            return List.of();
        }
    }

    Credentials retainingRevocations(TrustedAuthorities previous) {
        return new Credentials(identity, tls, records, trusted.retainingRevocations(previous), heartbeats);
    }

    /// The two files are replaced one after the other, so they can mismatch briefly.
    private static void requireMatch(CertifiedKey pair, String files) {
        if (!pair.keyMatches()) {
            throw new CredentialsException(files + " do not match");
        }
    }
}
