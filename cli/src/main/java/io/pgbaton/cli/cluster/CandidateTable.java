package io.pgbaton.cli.cluster;

import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Table;
import io.pgbaton.contracts.decision.Explanation;
import java.util.List;

/// Formats the candidates of an election, best first.
final class CandidateTable {

    private CandidateTable() {}

    static Table table(List<Explanation.Weighed> candidates) {
        Table table = new Table("Candidate", "End of WAL", "Chosen", "Why");
        for (Explanation.Weighed one : candidates) {
            table.row(
                    one.chosen() ? Color.GOOD : Color.NONE,
                    List.of(
                            one.name(),
                            one.end() == null ? "?" : one.end().toString(),
                            one.chosen() ? "*" : "",
                            one.why()));
        }
        return table;
    }
}
