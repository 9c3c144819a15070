package io.pgbaton.notifier.webhook;

import io.pgbaton.notifier.endpoint.Secret;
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

/// What a webhook is signed with, as Standard Webhooks 1.0 has it: a secret that the receiver knows, too, or a private
/// key of which he knows the public half.
public record SigningKey(Scheme scheme, Secret secret) {

    private static final int SEED = 32;
    private static final Map<Secret, Mac> READY = new ConcurrentHashMap<>();

    public enum Scheme {
        HMAC_SHA256("v1", "whsec_", 24, 64),
        /// The seed alone, or with the public key behind it, as many libraries keep it.
        ED25519("v1a", "whsk_", SEED, 2 * SEED);

        private final String version;
        private final String prefix;
        private final int shortest;
        private final int longest;

        Scheme(String version, String prefix, int shortest, int longest) {
            this.version = version;
            this.prefix = prefix;
            this.shortest = shortest;
            this.longest = longest;
        }

        private boolean takes(int length) {
            return this == ED25519 ? length == shortest || length == longest : length >= shortest && length <= longest;
        }
    }

    /// Empty for a text that is no key of either kind.
    public static Optional<SigningKey> parse(String text) {
        for (Scheme scheme : Scheme.values()) {
            if (text.startsWith(scheme.prefix)) {
                return decoded(text.substring(scheme.prefix.length()))
                        .filter(bytes -> scheme.takes(bytes.length))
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

    /// The value of the header `webhook-signature`: one for each key, so that a receiver that knows only the old or
    /// only the new one can check it while they are changed.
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
            throw new IllegalStateException("every Java platform has " + scheme, e);
        }
    }

    /// Making one ready costs more than most messages: a copy of it does.
    private byte[] hmac(byte[] signed) throws GeneralSecurityException {
        Mac ready = READY.get(secret);
        if (ready == null) {
            ready = Mac.getInstance("HmacSHA256");
            ready.init(new SecretKeySpec(secret.bytes(), "HmacSHA256"));
            READY.put(secret, ready);
        }
        try {
            return ((Mac) ready.clone()).doFinal(signed);
        } catch (CloneNotSupportedException e) {
            throw new GeneralSecurityException("HmacSHA256 cannot be copied here", e);
        }
    }

    private byte[] ed25519(byte[] signed) throws GeneralSecurityException {
        byte[] seed = Arrays.copyOf(secret.bytes(), SEED);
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
