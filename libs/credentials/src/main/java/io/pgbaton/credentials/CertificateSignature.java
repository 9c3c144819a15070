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
import java.util.Optional;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/// Signs with a certificate's key and verifies such signatures.
///
/// Ed25519 uses Bouncy Castle because decisions are verified during a failover. Without the C2 compiler, as in the
/// agent, the JDK takes a millisecond per signature and Bouncy Castle a tenth of that.
public final class CertificateSignature {

    private CertificateSignature() {}

    /// Signs the concatenation of `content`.
    public static byte[] sign(PrivateKey key, List<byte[]> content) throws GeneralSecurityException {
        byte[] message = concatenate(content);
        Optional<byte[]> signature = NativeSignatures.sign(key, message);
        return signature.isPresent() ? signature.get() : signInJava(key, message);
    }

    static byte[] signInJava(PrivateKey key, byte[] message) throws GeneralSecurityException {
        if (key instanceof EdECPrivateKey edwards) {
            byte[] seed = edwards.getBytes()
                    .filter(bytes -> bytes.length == Ed25519.SECRET_KEY_SIZE)
                    .orElseThrow(() -> new InvalidKeyException("not an Ed25519 key"));
            byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
            // derives the public key again, because signing with a mismatched one would leak the private key
            Ed25519.sign(seed, 0, message, 0, message.length, signature, 0);
            return signature;
        }
        Signature signer = Signature.getInstance(Credentials.CertifiedKey.algorithmOf(key.getAlgorithm()));
        signer.initSign(key);
        signer.update(message);
        return signer.sign();
    }

    /// Whether `signature` is a valid signature of `content` for `key`.
    public static boolean verify(PublicKey key, List<byte[]> content, byte[] signature)
            throws GeneralSecurityException {
        byte[] message = concatenate(content);
        return NativeSignatures.accepts(key, message, signature) || verifyInJava(key, message, signature);
    }

    static boolean verifyInJava(PublicKey key, byte[] message, byte[] signature) throws GeneralSecurityException {
        if (key instanceof EdECPublicKey edwards
                && edwards.getParams().getName().equals("Ed25519")) {
            if (signature.length != Ed25519.SIGNATURE_SIZE) {
                return false;
            }
            // the raw key is at the end of the X.509 encoding (RFC 8410)
            byte[] encoded = key.getEncoded();
            byte[] point = Arrays.copyOfRange(encoded, encoded.length - Ed25519.PUBLIC_KEY_SIZE, encoded.length);
            return Ed25519.verify(signature, 0, point, 0, message, 0, message.length);
        }
        Signature verifier = Signature.getInstance(Credentials.CertifiedKey.algorithmOf(key.getAlgorithm()));
        verifier.initVerify(key);
        verifier.update(message);
        return verifier.verify(signature);
    }

    private static byte[] concatenate(List<byte[]> content) {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        content.forEach(message::writeBytes);
        return message.toByteArray();
    }
}
