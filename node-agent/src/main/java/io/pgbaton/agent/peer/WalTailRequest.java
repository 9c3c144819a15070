package io.pgbaton.agent.peer;

import io.pgbaton.agent.tls.ClusterSecret;
import io.pgbaton.contracts.id.Lsn;
import io.pgbaton.contracts.report.FreezeAnswer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The request for another agent's WAL tail (rule F5a), signed with `cluster_secret` like a [GrantMessage]. The
/// response's signature covers the request, which includes a nonce, and the SHA-256 of the body, so a response
/// cannot be replayed.
public final class WalTailRequest {

    public static final String PATH = "/wal";

    /// The header with the estimated end of the WAL. It is used only to show progress.
    public static final String END = "X-Pgbaton-Wal-End";

    private static final long PART_BYTES = 8 << 20;

    private WalTailRequest() {}

    /// Returns where the part that starts at `from` ends. Each part is read twice and staged, so that neither the time
    /// to the first byte nor the disk space may depend on the size of the tail.
    public static Lsn endOfPart(Lsn from) {
        return new Lsn(from.bytes() - from.bytes() % PART_BYTES + PART_BYTES);
    }

    /// Builds the query string for one part. An older agent ignores `until` and sends the whole tail.
    public static String query(FreezeAnswer.Position position) {
        return "from=" + position.furthest() + "&timeline=" + position.timeline() + "&until="
                + endOfPart(position.furthest()) + "&nonce=" + UUID.randomUUID();
    }

    public static String sign(ClusterSecret secret, String query) {
        return secret.sign(PATH, query);
    }

    /// Signs a response. `digest` is the hexadecimal SHA-256 of the body.
    public static String signResponse(ClusterSecret secret, String query, String digest) {
        return secret.sign(PATH, query, digest);
    }

    public static boolean isAuthentic(ClusterSecret secret, String query, String digest, @Nullable String signature) {
        return !secret.isSet() || (signature != null && secret.verifies(signature, PATH, query, digest));
    }

    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
