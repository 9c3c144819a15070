package io.pgbaton.notifier.incident;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// Derives deterministic IDs, which are the same across restarts, instances and the loss of the database.
public final class StableId {

    private static final int BYTES = 16;

    private StableId() {}

    public static String of(String prefix, String... parts) {
        try {
            // No input contains NUL, so the separator is unambiguous.
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(String.join("\0", parts).getBytes(StandardCharsets.UTF_8));
            return prefix + HexFormat.of().formatHex(digest, 0, BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Required algorithm is unavailable: SHA-256", e);
        }
    }
}
