package io.pgbaton.failover.evidence;

import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.id.SystemId;
import io.pgbaton.contracts.report.Heartbeat;
import io.pgbaton.contracts.report.PrimaryPosition;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A node's latest heartbeat, the time at which it was read, and how long the node has been in that condition.
/// `wal` is the last position that the node reported, since a stopped server reports none.
/// Every other heartbeat that this service has read from the node was sent before `earlierSentBy`, which is null if
/// there is none. `replayed` is the furthest position that it has reported as a standby.
public record LastHeartbeat(
        Heartbeat heartbeat,
        MonotonicTime at,
        NodeCondition condition,
        MonotonicTime since,
        Heartbeat.@Nullable Wal wal,
        WriteHistory writes,
        @Nullable MonotonicTime earlierSentBy,
        @Nullable Replayed replayed) {

    /// A position in the WAL of one database system.
    public record Replayed(@Nullable SystemId system, PrimaryPosition position) {
        /// Returns the further of `known` and the position that `heartbeat` reports.
        static @Nullable Replayed after(@Nullable Replayed known, Heartbeat heartbeat) {
            return PrimaryPosition.replayedIn(heartbeat)
                    .map(position -> new Replayed(heartbeat.server().systemId(), position))
                    .filter(reported -> known == null || reported.supersedes(known))
                    .orElse(known);
        }

        /// A restarted server replays from an earlier position, possibly in a newer term. Only a change of the timeline
        /// or the system moves the position back.
        private boolean supersedes(Replayed known) {
            PrimaryPosition before = known.position;
            return !Objects.equals(system, known.system)
                    || (position.term().isAtLeast(before.term())
                            && position.isBeyond(before.timeline(), before.written()))
                    || (position.term().isAbove(before.term())
                            && !position.timeline().equals(before.timeline()));
        }
    }

    /// Far above any `hang_timeout`. Larger values are clamped to prevent an overflow.
    private static final long MAX_WAIT_MILLIS = 3_600_000;

    static LastHeartbeat first(Heartbeat heartbeat, MonotonicTime now) {
        return new LastHeartbeat(
                heartbeat,
                now,
                NodeCondition.of(heartbeat),
                now,
                heartbeat.server().wal(),
                WriteHistory.first(now),
                null,
                Replayed.after(null, heartbeat));
    }

    LastHeartbeat then(Heartbeat next, MonotonicTime now) {

        Heartbeat.Wal reported = next.server().wal();
        return new LastHeartbeat(
                next,
                now,
                NodeCondition.of(next),
                hasConditionOf(next) ? since : now,
                reported == null ? wal : reported,
                writes.then(heartbeat, next, now),
                at,
                Replayed.after(replayed, next));
    }

    LastHeartbeat repeated(Heartbeat next, long onTime, MonotonicTime now) {
        return new LastHeartbeat(
                next,
                now,
                condition,
                since,
                next.server().wal(),
                writes.repeated(heartbeat, next, onTime, now),
                now,
                Replayed.after(replayed, next));
    }

    /// Whether `next` reports the same condition and upstream.
    public boolean hasConditionOf(Heartbeat next) {
        return NodeCondition.of(next) == condition && Objects.equals(upstreamOf(next), upstreamOf(heartbeat));
    }

    /// Uses the position `before` if this heartbeat has none.
    LastHeartbeat withFallbackPosition(Heartbeat.@Nullable Wal before) {
        return wal == null
                ? new LastHeartbeat(heartbeat, at, condition, since, before, writes, earlierSentBy, replayed)
                : this;
    }

    /// Restarts the node's silence without changing its reported state.
    LastHeartbeat readAgainAt(MonotonicTime now) {
        return new LastHeartbeat(heartbeat, now, condition, since, wal, writes, now, replayed);
    }

    /// How long the node has been in this condition, according to its heartbeats.
    public Duration lasted(MonotonicTime now) {
        return now.since(since);
    }

    /// When the server last confirmed the reported state. An agent keeps sending heartbeats while it waits for the
    /// server.
    public MonotonicTime answeredAt() {
        return answeredAt(heartbeat, at);
    }

    static MonotonicTime answeredAt(Heartbeat heartbeat, MonotonicTime at) {
        Long waited = heartbeat.server().unansweredMillis();
        return waited == null ? at : at.plus(Duration.ofMillis(-Math.clamp(waited, 0, MAX_WAIT_MILLIS)));
    }

    /// When the heartbeat was sent, as far as that can be estimated.
    public MonotonicTime sentAt() {
        return Objects.requireNonNullElse(writes.sent(), writes.read());
    }

    public Optional<NodeId> upstream() {
        return Optional.ofNullable(upstreamOf(heartbeat));
    }

    private static @Nullable NodeId upstreamOf(Heartbeat heartbeat) {
        Heartbeat.Replication replication = heartbeat.server().replication();
        return replication == null ? null : replication.upstream();
    }
}
