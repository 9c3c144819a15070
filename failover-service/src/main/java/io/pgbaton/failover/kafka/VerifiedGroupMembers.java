package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.failover.evidence.MonotonicTime;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Tracks which members of the consumer group are failover services. Each instance announces its member ID in a
/// signed record. Any other client that joins the group is also assigned partitions, but makes no decisions for
/// them.
///
/// Instances send introductions when one of them is new, and for as long as the group has an unverified member.
public final class VerifiedGroupMembers {

    private static final Duration RESEND_INTERVAL = Duration.ofMillis(500);
    private static final Duration QUERY_INTERVAL = Duration.ofSeconds(10);

    private final Set<String> known = ConcurrentHashMap.newKeySet();
    private volatile String self = "";
    private volatile boolean hasUnverified;
    private boolean replyRequested;
    private @Nullable MonotonicTime lastSent;

    /// `member` is the sender's member ID. If `asks` is true, the other instances reply with theirs.
    public record Introduction(String member, boolean asks) {}

    /// Returns the introduction that this instance should send now, if any. Called on the decision thread.
    public Optional<Introduction> nextIntroduction(String member, MonotonicTime now) {
        self = member;
        boolean isNew = !known.contains(member);
        if (member.isEmpty() || !(isNew || replyRequested || hasUnverified)) {
            return Optional.empty();
        }
        Duration pause = isNew || replyRequested ? RESEND_INTERVAL : QUERY_INTERVAL;
        if (lastSent != null && now.since(lastSent).compareTo(pause) < 0) {
            return Optional.empty();
        }
        lastSent = now;
        boolean isReply = replyRequested && !isNew;
        replyRequested = false;
        return Optional.of(new Introduction(member, !isReply));
    }

    /// Records an introduction. Called on the decision thread.
    public void read(byte @Nullable [] value) {
        if (value != null
                && JsonCodec.read(value, Introduction.class)
                        instanceof JsonCodec.Known<Introduction>(Introduction(String member, boolean asks))) {
            known.add(member);
            replyRequested |= asks && !member.equals(self);
        }
    }

    /// Whether `member` has not introduced itself. Always false until this instance has read its own introduction.
    boolean isUnverified(String member) {
        return known.contains(self) && !known.contains(member);
    }

    void setHasUnverified(boolean any) {
        hasUnverified = any;
    }
}
