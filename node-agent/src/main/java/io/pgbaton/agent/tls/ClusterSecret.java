package io.pgbaton.agent.tls;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The shared secret with which the agents of a cluster sign their messages. It is never printed.
public final class ClusterSecret {

    public static final int MIN_LENGTH = 16;
    private static final String ALGORITHM = "HmacSHA256";

    private final byte[] key;

    public ClusterSecret(String text) {
        this.key = text.getBytes(StandardCharsets.UTF_8);
    }

    public boolean isSet() {
        return key.length > 0;
    }

    /// Returns the hexadecimal HMAC-SHA256 of `parts`, each followed by a line feed.
    public String sign(String... parts) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            for (String part : parts) {
                mac.update(part.getBytes(StandardCharsets.UTF_8));
                mac.update((byte) '\n');
            }
            return HexFormat.of().formatHex(mac.doFinal());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(ALGORITHM + " is not available", e);
        }
    }

    /// Compares in constant time.
    public boolean verifies(String signature, String... parts) {
        return MessageDigest.isEqual(
                sign(parts).getBytes(StandardCharsets.US_ASCII), signature.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public String toString() {
        return isSet() ? "(set)" : "(not set)";
    }
}
