package io.pgbaton.failover.evidence;

import io.pgbaton.contracts.report.FreezeAnswer;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A node's response to an election. `last` is the latest response. `at` and `steps` are from the first one,
/// because a repeated response takes the agent almost no time. `idle` is set if the position is only how far the server
/// has replayed (rule F4a).
public record ReceivedAnswer(
        FreezeAnswer last,
        MonotonicTime at,
        List<FreezeAnswer.Took> steps,
        @Nullable IdleReplay idle) {

    /// When the first and the last response with the current position were read.
    public record IdleReplay(MonotonicTime from, MonotonicTime until) {
        public Duration duration() {
            return until.since(from);
        }
    }

    static ReceivedAnswer first(FreezeAnswer answer, boolean replayOnly, MonotonicTime now) {
        return new ReceivedAnswer(
                answer, now, answer.steps(), replayOnly && answer.position() != null ? new IdleReplay(now, now) : null);
    }

    /// A promise is final for its term. Neither a response for an older term nor a late "alive" replaces it.
    ReceivedAnswer then(FreezeAnswer next, boolean replayOnly, MonotonicTime now) {
        FreezeAnswer.Position position = next.position();
        boolean promised = last.position() != null && last.term().equals(next.term());
        if (last.term().isAbove(next.term()) || (promised && position == null)) {
            return this;
        }
        boolean unchanged = position != null && position.equals(last.position()) && position.replayBlockedBy() == null;
        IdleReplay longer = replayOnly && position != null
                ? new IdleReplay(idle != null && unchanged ? idle.from() : now, now)
                : null;
        return promised ? new ReceivedAnswer(next, at, steps, longer) : first(next, replayOnly, now);
    }
}
