package io.pgbaton.credentials.renewal;

import io.pgbaton.credentials.PemFile;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Objects;

/// New keys, made where they are used: they leave that host with nobody.
public final class FreshKeys {

    private FreshKeys() {}

    /// For TLS, which browsers, Kafka and PostgreSQL all speak: NIST P-256.
    public static KeyPair forTls() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("P-256 is part of every Java", e);
        }
    }

    /// Ed25519.
    public static KeyPair forDecisions() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Ed25519 is part of every Java", e);
        }
    }

    /// PKCS #8 in PEM, without a password.
    public static byte[] written(PrivateKey key) {
        byte[] encoded = Objects.requireNonNull(key.getEncoded(), "a new key can be written");
        return PemFile.written("PRIVATE KEY", encoded).getBytes(StandardCharsets.US_ASCII);
    }

    /// Whether it is of the kind that [#forDecisions] makes. Such a key signs records, and proves nothing else.
    public static boolean isForDecisions(PublicKey key) {
        return key.getAlgorithm().startsWith("Ed");
    }
}
