package io.pgbaton.agent.failover;

import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Measures the time spent in each step, from the first attempt to respond to an election until the promise.
final class FreezeTimer {

    private final Map<FreezeAnswer.Step, Long> nanos = new EnumMap<>(FreezeAnswer.Step.class);
    private Term term = Term.NONE;
    private FreezeAnswer.Step waitingStep = FreezeAnswer.Step.SERVER;
    private long lastNanos;

    /// Starts the first or a further attempt to respond to the election.
    void attempt(Term election) {
        if (election.equals(term)) {
            stepDone(waitingStep);
            return;
        }
        nanos.clear();
        term = election;
        lastNanos = System.nanoTime();
    }

    void stepDone(FreezeAnswer.Step step) {
        long now = System.nanoTime();
        nanos.merge(step, now - lastNanos, Long::sum);
        lastNanos = now;
    }

    /// Abandons this attempt. The time until the next attempt is also charged to `step`.
    void defer(FreezeAnswer.Step step) {
        stepDone(step);
        waitingStep = step;
    }

    /// Returns the timings and resets them, so that a repeated request is measured separately.
    List<FreezeAnswer.Took> finish() {
        term = Term.NONE;
        return nanos.entrySet().stream()
                .map(step -> new FreezeAnswer.Took(step.getKey().key(), step.getValue() / 1_000_000))
                .toList();
    }
}
