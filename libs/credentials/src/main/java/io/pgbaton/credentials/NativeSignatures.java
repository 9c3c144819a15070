package io.pgbaton.credentials;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Computes signatures with the Amazon Corretto Crypto Provider, which verifies a P-256 signature ten times as
/// fast as the JDK. The loss of a zone causes several of them per cluster.
///
/// All readers must accept the same records (rule D3). The provider is the stricter implementation, so callers
/// repeat a failed operation in Java. It is not registered with the JVM and does not affect TLS.
public final class NativeSignatures {

    private static final Logger LOG = LoggerFactory.getLogger(NativeSignatures.class);
    private static final String PROVIDER = "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";

    private static volatile @Nullable Provider provider;

    /// Importing a key costs as much as a signature, and a process signs with one key at a time.
    private static @Nullable KeyedSigner last;

    private record KeyedSigner(PrivateKey key, Signature signer) {}

    private NativeSignatures() {}

    /// Loads the native library and returns whether it works. Until then, signatures are computed in Java.
    public static boolean load() {
        try {
            Provider loaded =
                    (Provider) Class.forName(PROVIDER).getField("INSTANCE").get(null);
            // without its library, the provider has no algorithms
            var _ = Signature.getInstance("SHA256withECDSA", loaded);
            provider = loaded;
            return true;
        } catch (ReflectiveOperationException | GeneralSecurityException | LinkageError e) {
            LOG.info(
                    "Native signatures are unavailable, so thousands of simultaneous failovers take longer. They require"
                            + " Linux on x86-64 and a java.io.tmpdir that allows execution. Cause: {}",
                    e.toString());
            return false;
        }
    }

    @SuppressWarnings("ReferenceEquality") // equals() encodes both keys
    static synchronized Optional<byte[]> sign(PrivateKey key, byte[] message) {
        if (provider == null) {
            return Optional.empty();
        }
        try {
            if (last == null || last.key() != key) {
                Signature signer =
                        Signature.getInstance(Credentials.CertifiedKey.algorithmOf(key.getAlgorithm()), provider);
                signer.initSign(key);
                last = new KeyedSigner(key, signer);
            }
            last.signer().update(message);
            return Optional.of(last.signer().sign());
        } catch (GeneralSecurityException | RuntimeException _) {
            last = null;
            return Optional.empty();
        }
    }

    static boolean accepts(PublicKey key, byte[] message, byte[] signature) {
        if (provider == null) {
            return false;
        }
        try {
            Signature verifier =
                    Signature.getInstance(Credentials.CertifiedKey.algorithmOf(key.getAlgorithm()), provider);
            verifier.initVerify(key);
            verifier.update(message);
            return verifier.verify(signature);
        } catch (GeneralSecurityException | RuntimeException _) {
            return false;
        }
    }

    static boolean accepts(PublicKey issuer, X509Certificate certificate) throws GeneralSecurityException {
        return certificate.getSigAlgName().equals(Credentials.CertifiedKey.algorithmOf(issuer.getAlgorithm()))
                && accepts(issuer, certificate.getTBSCertificate(), certificate.getSignature());
    }
}
