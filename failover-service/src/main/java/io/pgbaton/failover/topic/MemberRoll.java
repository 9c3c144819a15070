package io.pgbaton.failover.topic;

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
public final class MemberRoll {

    private static final Duration AGAIN = Duration.ofMillis(500);
    private static final Duration ASK_AGAIN = Duration.ofSeconds(10);

    private final Set<String> known = ConcurrentHashMap.newKeySet();
    private volatile String self = "";
    private volatile boolean strangers;
    private boolean asked;
    private @Nullable MonotonicTime spoke;

    /// `member` is the sender's member ID. If `asks` is true, the other instances reply with theirs.
    public record Introduction(String member, boolean asks) {}

    /// Returns the introduction that this instance should send now, if any. Called on the decision thread.
    public Optional<Introduction> due(String member, MonotonicTime now) {
        self = member;
        boolean isNew = !known.contains(member);
        if (member.isEmpty() || !(isNew || asked || strangers)) {
            return Optional.empty();
        }
        Duration pause = isNew || asked ? AGAIN : ASK_AGAIN;
        if (spoke != null && now.since(spoke).compareTo(pause) < 0) {
            return Optional.empty();
        }
        spoke = now;
        boolean answers = asked && !isNew;
        asked = false;
        return Optional.of(new Introduction(member, !answers));
    }

    /// Records an introduction. Called on the decision thread.
    public void read(byte @Nullable [] value) {
        if (value != null
                && JsonCodec.read(value, Introduction.class)
                        instanceof JsonCodec.Known<Introduction>(Introduction(String member, boolean asks))) {
            known.add(member);
            asked |= asks && !member.equals(self);
        }
    }

    /// Whether `member` has not introduced itself. Always false until this instance has read its own introduction.
    boolean isStranger(String member) {
        return known.contains(self) && !known.contains(member);
    }

    void foundStrangers(boolean any) {
        strangers = any;
    }
}
