package io.pgbaton.agent.act.promote;

import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.FreezeAnswer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Measures the time spent in each step, from the first attempt to respond to an election until the promise.
final class FreezeSteps {

    private final Map<FreezeAnswer.Step, Long> nanos = new EnumMap<>(FreezeAnswer.Step.class);
    private Term term = Term.NONE;
    private FreezeAnswer.Step between = FreezeAnswer.Step.SERVER;
    private long last;

    /// Starts the first or a further attempt to respond to the election.
    void attempt(Term election) {
        if (election.equals(term)) {
            over(between);
            return;
        }
        nanos.clear();
        term = election;
        last = System.nanoTime();
    }

    void over(FreezeAnswer.Step step) {
        long now = System.nanoTime();
        nanos.merge(step, now - last, Long::sum);
        last = now;
    }

    /// Abandons this attempt. The time until the next attempt is also charged to `step`.
    void putOff(FreezeAnswer.Step step) {
        over(step);
        between = step;
    }

    /// Returns the timings and resets them, so that a repeated request is measured separately.
    List<FreezeAnswer.Took> end() {
        term = Term.NONE;
        return nanos.entrySet().stream()
                .map(step -> new FreezeAnswer.Took(step.getKey().key(), step.getValue() / 1_000_000))
                .toList();
    }
}
