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

/// Generates key pairs. Keys are generated on the host that uses them.
public final class KeyPairs {

    private KeyPairs() {}

    /// Generates a NIST P-256 key, which browsers, Kafka and PostgreSQL all support.
    public static KeyPair forTls() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("P-256 is not available in this JVM", e);
        }
    }

    /// Generates an Ed25519 key.
    public static KeyPair forDecisions() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Ed25519 is not available in this JVM", e);
        }
    }

    /// Encodes a key as unencrypted PKCS #8 in PEM.
    public static byte[] toPem(PrivateKey key) {
        byte[] encoded = Objects.requireNonNull(key.getEncoded(), "the key cannot be encoded");
        return PemFile.encode("PRIVATE KEY", encoded).getBytes(StandardCharsets.US_ASCII);
    }

    /// Whether the key is of the type that [#forDecisions] generates. Such a key may only sign records.
    public static boolean isForDecisions(PublicKey key) {
        return key.getAlgorithm().startsWith("Ed");
    }
}
