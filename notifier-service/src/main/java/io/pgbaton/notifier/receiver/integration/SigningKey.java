package io.pgbaton.notifier.receiver.integration;

import io.pgbaton.notifier.receiver.Secret;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// A webhook signing key as defined by Standard Webhooks 1.0: a shared secret or an Ed25519 private key.
public record SigningKey(Scheme scheme, Secret secret) {

    private static final int SEED_BYTES = 32;
    private static final Map<Secret, Mac> INITIALIZED_MACS = new ConcurrentHashMap<>();

    public enum Scheme {
        HMAC_SHA256("v1", "whsec_", 24, 64),
        /// The seed, optionally followed by the public key, as many libraries store it.
        ED25519("v1a", "whsk_", SEED_BYTES, 2 * SEED_BYTES);

        private final String version;
        private final String prefix;
        private final int minLength;
        private final int maxLength;

        Scheme(String version, String prefix, int minLength, int maxLength) {
            this.version = version;
            this.prefix = prefix;
            this.minLength = minLength;
            this.maxLength = maxLength;
        }

        private boolean acceptsLength(int length) {
            return this == ED25519
                    ? length == minLength || length == maxLength
                    : length >= minLength && length <= maxLength;
        }
    }

    /// Returns empty if the text is not a valid key of either scheme.
    public static Optional<SigningKey> parse(String text) {
        for (Scheme scheme : Scheme.values()) {
            if (text.startsWith(scheme.prefix)) {
                return decoded(text.substring(scheme.prefix.length()))
                        .filter(bytes -> scheme.acceptsLength(bytes.length))
                        .map(bytes -> new SigningKey(scheme, new Secret(bytes)));
            }
        }
        return Optional.empty();
    }

    private static Optional<byte[]> decoded(String base64) {
        try {
            return Optional.of(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// Returns the `webhook-signature` header. It has one signature per key, so that receivers can verify with
    /// either the old or the new key during rotation.
    static String signature(List<SigningKey> keys, String id, long timestamp, String body) {
        byte[] signed = (id + "." + timestamp + "." + body).getBytes(StandardCharsets.UTF_8);
        StringBuilder signatures = new StringBuilder();
        for (SigningKey key : keys) {
            signatures
                    .append(signatures.isEmpty() ? "" : " ")
                    .append(key.scheme.version)
                    .append(',')
                    .append(Base64.getEncoder().encodeToString(key.sign(signed)));
        }
        return signatures.toString();
    }

    private byte[] sign(byte[] signed) {
        try {
            return scheme == Scheme.HMAC_SHA256 ? hmac(signed) : ed25519(signed);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Required algorithm is unavailable: " + scheme, e);
        }
    }

    /// Clones an initialized `Mac`, because initialization costs more than signing a typical message.
    private byte[] hmac(byte[] signed) throws GeneralSecurityException {
        Mac prototype = INITIALIZED_MACS.get(secret);
        if (prototype == null) {
            prototype = Mac.getInstance("HmacSHA256");
            prototype.init(new SecretKeySpec(secret.bytes(), "HmacSHA256"));
            INITIALIZED_MACS.put(secret, prototype);
        }
        try {
            return ((Mac) prototype.clone()).doFinal(signed);
        } catch (CloneNotSupportedException e) {
            throw new GeneralSecurityException("The HmacSHA256 provider does not support cloning", e);
        }
    }

    private byte[] ed25519(byte[] signed) throws GeneralSecurityException {
        byte[] seed = Arrays.copyOf(secret.bytes(), SEED_BYTES);
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(KeyFactory.getInstance("Ed25519")
                .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed)));
        signature.update(signed);
        return signature.sign();
    }

    @Override
    public String toString() {
        return scheme.version;
    }
}
