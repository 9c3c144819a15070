package io.pgbaton.contracts.fleet;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// A row of the audit log. `event` is a `ClusterEvent` as JSON, exactly as stored. `hash` covers this text and the
/// previous hash, so changing or deleting a row invalidates all later rows.
///
/// @param position the row number, starting at 1 and without gaps
public record AuditEntry(long position, String event, String hash) {

    /// The predecessor of the first entry.
    public static final AuditEntry NONE = new AuditEntry(0, "", "");

    /// Whether this entry directly follows `previous` in the hash chain.
    public boolean follows(AuditEntry previous) {
        return position == previous.position() + 1 && hash.equals(hashAfter(previous.hash(), event));
    }

    /// Returns the SHA-256 in hexadecimal. The database computes the same hash when it stores a row.
    private static String hashAfter(String previous, String event) {
        try {
            byte[] text = (previous + "\n" + event).getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", e);
        }
    }
}
