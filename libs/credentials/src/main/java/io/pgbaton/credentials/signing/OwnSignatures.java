package io.pgbaton.credentials.signing;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.LinkedHashSet;
import java.util.List;

/// Remembers the certificate signatures that this process has just created. The failover service reads back
/// every decision and event, and a digest is much cheaper than a verification. All other checks still apply.
/// Thread-safe.
public final class OwnSignatures {

    private final int capacity;
    private final LinkedHashSet<ByteBuffer> digests = new LinkedHashSet<>();

    /// Keeps the latest `capacity` signatures.
    public OwnSignatures(int capacity) {
        this.capacity = capacity;
    }

    synchronized void add(List<byte[]> content, byte[] signature) {
        digests.add(digest(content, signature));
        if (digests.size() > capacity) {
            digests.removeFirst();
        }
    }

    /// Whether this process created `signature` for `content`, which includes the signer's certificate.
    synchronized boolean remove(List<byte[]> content, byte[] signature) {
        return !digests.isEmpty() && digests.remove(digest(content, signature));
    }

    /// The content starts with the lengths of its parts, so the concatenation is unambiguous.
    private static ByteBuffer digest(List<byte[]> content, byte[] signature) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            content.forEach(digest::update);
            return ByteBuffer.wrap(digest.digest(signature));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", e);
        }
    }
}
