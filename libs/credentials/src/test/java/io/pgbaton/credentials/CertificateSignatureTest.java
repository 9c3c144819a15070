package io.pgbaton.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Signatures must be interoperable between Bouncy Castle and the JDK.
class CertificateSignatureTest {

    private static final List<byte[]> CONTENT = List.of(new byte[] {1, 2}, new byte[0], new byte[] {3});

    private static KeyPair pair(String kind) throws GeneralSecurityException {
        return KeyPairGenerator.getInstance(kind).generateKeyPair();
    }

    @Test
    void matchesRfc8032TestVector() throws GeneralSecurityException {
        // RFC 8032, section 7.1, test 3
        byte[] seed = HexFormat.of().parseHex("c5aa8df43f9f837bedb7442f31dcb7b166d38535076f094b85ce3a2e0b4458f7");
        PrivateKey key = KeyFactory.getInstance("Ed25519")
                .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed));

        byte[] signed = CertificateSignature.sign(key, List.of(new byte[] {(byte) 0xaf}, new byte[] {(byte) 0x82}));

        assertThat(CertificateSignature.signInJava(key, new byte[] {(byte) 0xaf, (byte) 0x82}))
                .isEqualTo(signed);
        assertThat(HexFormat.of().formatHex(signed))
                .isEqualTo("6291d657deec24024827e69c3abe01a30ce548a284743a445e3680d7db5ac3ac"
                        + "18ff9b538d16f290ae67f760984dc6594a7c15e9716ed28dc027beceea1ec40a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ed25519", "EC"})
    void interoperatesWithJdk(String kind) throws GeneralSecurityException {
        KeyPair pair = pair(kind);
        Signature jdk = Signature.getInstance(
                Credentials.CertifiedKey.algorithmOf(pair.getPrivate().getAlgorithm()));
        jdk.initSign(pair.getPrivate());
        jdk.update(new byte[] {1, 2, 3});
        byte[] signed = jdk.sign();
        assertThat(CertificateSignature.verify(pair.getPublic(), CONTENT, signed))
                .isTrue();
        // Another test may have loaded the native provider, which takes precedence.
        assertThat(CertificateSignature.verifyInJava(pair.getPublic(), new byte[] {1, 2, 3}, signed))
                .isTrue();
        jdk.initVerify(pair.getPublic());
        jdk.update(new byte[] {1, 2, 3});
        assertThat(jdk.verify(CertificateSignature.sign(pair.getPrivate(), CONTENT)))
                .isTrue();
    }

    @Test
    void rejectsInvalidSignatures() throws GeneralSecurityException {
        KeyPair pair = pair("Ed25519");
        byte[] good = CertificateSignature.sign(pair.getPrivate(), CONTENT);

        assertThat(CertificateSignature.verify(pair("Ed25519").getPublic(), CONTENT, good))
                .isFalse();
        assertThat(CertificateSignature.verify(pair.getPublic(), List.of(new byte[] {1, 2}), good))
                .isFalse();
        assertThat(CertificateSignature.verify(pair.getPublic(), CONTENT, new byte[0]))
                .isFalse();
        assertThat(CertificateSignature.verify(pair.getPublic(), CONTENT, new byte[64]))
                .isFalse();
        assertThat(CertificateSignature.verify(pair.getPublic(), CONTENT, withOrderAdded(good)))
                .as("a malleable signature could make a replayed record look new")
                .isFalse();
        KeyPair longer = pair("Ed448");
        assertThatThrownBy(() -> CertificateSignature.sign(longer.getPrivate(), CONTENT))
                .isInstanceOf(InvalidKeyException.class);
    }

    /// Replaces S with S + L, which a verifier without a range check would accept.
    private static byte[] withOrderAdded(byte[] signature) {
        BigInteger order = BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));
        BigInteger scalar = BigInteger.ZERO;
        for (int at = 63; at >= 32; at--) {
            scalar = scalar.shiftLeft(8).or(BigInteger.valueOf(signature[at] & 0xff));
        }
        BigInteger other = scalar.add(order);
        byte[] changed = signature.clone();
        for (int at = 0; at < 32; at++) {
            changed[32 + at] = other.shiftRight(8 * at).byteValue();
        }
        return changed;
    }
}
