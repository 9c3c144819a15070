package io.pgbaton.failover.evidence;

import io.pgbaton.contracts.report.FreezeAnswer;
import java.util.List;

/// A node's response to an election. `last` is the latest response. `at` and `steps` are from the first one,
/// because a repeated response takes the agent almost no time.
public record ReceivedAnswer(FreezeAnswer last, MonotonicTime at, List<FreezeAnswer.Took> steps) {

    static ReceivedAnswer first(FreezeAnswer answer, MonotonicTime now) {
        return new ReceivedAnswer(answer, now, answer.steps());
    }

    /// A promise is final for its term. Neither a response for an older term nor a late "alive" replaces it.
    ReceivedAnswer then(FreezeAnswer next, MonotonicTime now) {
        boolean promised = last.position() != null && last.term().equals(next.term());
        if (last.term().isAbove(next.term()) || (promised && next.position() == null)) {
            return this;
        }
        return promised ? new ReceivedAnswer(next, at, steps) : first(next, now);
    }
}
