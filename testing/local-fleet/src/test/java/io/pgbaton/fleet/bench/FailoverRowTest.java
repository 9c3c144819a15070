package io.pgbaton.fleet.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.chaos.ClientImpact;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.chaos.scenario.ScenarioCatalog;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests how the results of several rounds are combined into one table row.
class FailoverRowTest {

    private static final FailoverFault FAULT = new FailoverFault("host-gone", "", "at most 4,000 ms");

    @Test
    void showsMedianAndMaximumGapAndViolationTotals() {
        FailoverRow row = FailoverRow.of(FAULT, List.of(outcome(3400, 0, 0), outcome(3100, 0, 2), outcome(3600, 0, 1)));

        assertThat(row.cells())
                .containsExactly(
                        "the host is gone",
                        "3,400 ms",
                        "3,600 ms",
                        "never",
                        "3",
                        "900 ms",
                        "500",
                        "at most 4,000 ms",
                        "passed");
    }

    @Test
    void reportsNumberOfMissedRounds() {
        FailoverRow row = FailoverRow.of(FAULT, List.of(outcome(3400, 0, 0), outcome(9100, 2, 0, "late", "later")));

        assertThat(row.cells()).contains("2 WRITES", "missed in 1 of 2");
    }

    @Test
    void everyFaultNamesExistingScenario() {
        List<String> scenarios = FailoverFault.all().stream()
                .map(FailoverFault::scenario)
                .distinct()
                .toList();

        assertThat(ScenarioCatalog.named(scenarios)).hasSameSizeAs(scenarios);
    }

    private static ScenarioResult outcome(long gap, long conflicts, long lost, String... late) {
        ClientImpact impact = new ClientImpact(gap, conflicts, 1000, lost, 1, 900, 500, "n1, n2");
        return new ScenarioResult(2, "host-gone", "the host is gone", impact, List.of(), List.of(), List.of(late), "");
    }
}
