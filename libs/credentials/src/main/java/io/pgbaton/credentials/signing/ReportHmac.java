package io.pgbaton.credentials.signing;

import io.pgbaton.credentials.HeartbeatKeys;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Computes and verifies the two HMACs of a node's report, one for each consumer. Not thread-safe.
final class ReportHmac {

    private static final String ALGORITHM = "HmacSHA256";
    /// The HMAC is truncated to half its length (RFC 2104, section 5) to keep heartbeats small.
    private static final int TAG_BYTES = 16;

    private final Mac mac;

    ReportHmac() {
        try {
            mac = Mac.getInstance(ALGORITHM);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(ALGORITHM + " is not available in this JVM", e);
        }
    }

    static SecretKeySpec key(byte[] key) {
        return new SecretKeySpec(key, ALGORITHM);
    }

    byte[] sign(HeartbeatKeys nodeKeys, List<byte[]> content) {
        byte[] tags = new byte[2 * TAG_BYTES];
        for (HeartbeatKeys.Reader reader : HeartbeatKeys.Reader.values()) {
            List<byte[]> keys = nodeKeys.of(reader);
            if (!keys.isEmpty()) {
                System.arraycopy(hash(key(keys.getFirst()), content), 0, tags, reader.index() * TAG_BYTES, TAG_BYTES);
            }
        }
        return tags;
    }

    /// Whether the HMAC for `reader` was computed with one of `keys`.
    boolean verify(List<SecretKeySpec> keys, HeartbeatKeys.Reader reader, byte[] signature, List<byte[]> content) {
        if (signature.length != 2 * TAG_BYTES) {
            return false;
        }
        byte[] found = Arrays.copyOfRange(signature, reader.index() * TAG_BYTES, (reader.index() + 1) * TAG_BYTES);
        for (SecretKeySpec key : keys) {
            if (MessageDigest.isEqual(found, hash(key, content))) {
                return true;
            }
        }
        return false;
    }

    private byte[] hash(SecretKeySpec key, List<byte[]> content) {
        try {
            mac.init(key);
            content.forEach(mac::update);
            return Arrays.copyOf(mac.doFinal(), TAG_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to initialize the HMAC key", e);
        }
    }
}
