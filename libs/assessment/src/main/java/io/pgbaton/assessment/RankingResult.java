package io.pgbaton.assessment;

import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.decision.Explanation;
import java.util.List;
import java.util.Optional;

/// The outcome of an election. `reason` is why the candidate was chosen, or why none was. `evaluated` has the
/// verdict on each candidate, best first, and `summary` has the same as one line of text.
public record RankingResult(
        Optional<Candidate> chosen, Reason reason, String summary, List<Explanation.Weighed> evaluated) {

    public RankingResult {
        evaluated = List.copyOf(evaluated);
    }
}
