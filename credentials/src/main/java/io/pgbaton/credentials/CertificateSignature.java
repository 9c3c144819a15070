package io.pgbaton.credentials;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.EdECPublicKey;
import java.util.Arrays;
import java.util.List;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/// Signs with a certificate's key and verifies such signatures.
///
/// Ed25519 uses Bouncy Castle because decisions are verified during a failover. Without the C2 compiler, as in the
/// agent, the JDK takes a millisecond per signature and Bouncy Castle a tenth of that.
public final class CertificateSignature {

    private CertificateSignature() {}

    /// Signs the concatenation of `content`.
    public static byte[] of(PrivateKey key, List<byte[]> content) throws GeneralSecurityException {
        if (key instanceof EdECPrivateKey edwards) {
            byte[] seed = edwards.getBytes()
                    .filter(bytes -> bytes.length == Ed25519.SECRET_KEY_SIZE)
                    .orElseThrow(() -> new InvalidKeyException("not an Ed25519 key"));
            byte[] whole = joined(content);
            byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
            // derives the public key again, because signing with a mismatched one would leak the private key
            Ed25519.sign(seed, 0, whole, 0, whole.length, signature, 0);
            return signature;
        }
        Signature signing = Signature.getInstance(Credentials.KeyPairOf.algorithmOf(key.getAlgorithm()));
        signing.initSign(key);
        for (byte[] part : content) {
            signing.update(part);
        }
        return signing.sign();
    }

    /// Whether `signature` is a valid signature of `content` for `key`.
    public static boolean fits(PublicKey key, List<byte[]> content, byte[] signature) throws GeneralSecurityException {
        if (key instanceof EdECPublicKey edwards
                && edwards.getParams().getName().equals("Ed25519")) {
            if (signature.length != Ed25519.SIGNATURE_SIZE) {
                return false;
            }
            // the raw key is at the end of the X.509 encoding (RFC 8410)
            byte[] written = key.getEncoded();
            byte[] point = Arrays.copyOfRange(written, written.length - Ed25519.PUBLIC_KEY_SIZE, written.length);
            byte[] whole = joined(content);
            return Ed25519.verify(signature, 0, point, 0, whole, 0, whole.length);
        }
        Signature checking = Signature.getInstance(Credentials.KeyPairOf.algorithmOf(key.getAlgorithm()));
        checking.initVerify(key);
        for (byte[] part : content) {
            checking.update(part);
        }
        return checking.verify(signature);
    }

    private static byte[] joined(List<byte[]> content) {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        content.forEach(whole::writeBytes);
        return whole.toByteArray();
    }
}
