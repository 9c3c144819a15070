package io.pgbaton.fleet.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.scenario.ScenarioCatalog;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests scenario names and the evaluation of expectations.
class ChaosScenariosTest {

    private static final Expectation FAILOVER =
            Expectation.failover(Expectation.Loss.NONE, Duration.ofMillis(700)).recoversWithin(Duration.ofSeconds(15));

    @Test
    void namesAreUnique() {
        assertThat(ScenarioCatalog.all().stream().map(Scenario::name)).doesNotHaveDuplicates();
    }

    /// Numbers 24 and 25 are not host faults.
    @Test
    void everyHostFaultHasScenario() {
        List<Integer> expected = IntStream.rangeClosed(1, 29)
                .filter(number -> number != 24 && number != 25)
                .boxed()
                .toList();

        assertThat(ScenarioCatalog.all().stream().map(Scenario::number)).containsAll(expected);
    }

    @Test
    void rejectsUnknownScenarioAndListsValidNames() {
        assertThatThrownBy(() -> ScenarioCatalog.named(List.of("earthquake")))
                .isInstanceOf(FleetException.class)
                .hasMessageContaining("earthquake")
                .hasMessageContaining("host-gone");
        assertThat(ScenarioCatalog.named(List.of("host-gone")).stream().map(Scenario::number))
                .containsExactly(2);
        assertThat(ScenarioCatalog.named(List.of())).hasSameSizeAs(ScenarioCatalog.all());
    }

    @Test
    void reportsNothingWhenExpectationIsMet() {
        ClientImpact impact = new ClientImpact(650, 0, 1000, 0, 1, 9000, 500, "n1, n2");

        assertThat(FAILOVER.broken(impact)).isEmpty();
        assertThat(FAILOVER.late(impact)).isEmpty();
    }

    @Test
    void reportsEveryKindOfViolation() {
        ClientImpact impact = new ClientImpact(650, 3, 1000, 7, 2, 9000, 500, "n1 on timeline 1, n2 on timeline 2");

        assertThat(FAILOVER.broken(impact))
                .satisfiesExactly(
                        conflicts -> assertThat(conflicts).contains("3 writes", "n2 on timeline 2"),
                        handovers -> assertThat(handovers).contains("2 times", "ONE"),
                        lost -> assertThat(lost).contains("7 of 1000"));
        assertThat(Expectation.noFailover(Duration.ZERO).broken(new ClientImpact(0, 0, 1, 0, 0, 0, 500, "")))
                .isEmpty();
    }

    @Test
    void reportsSlowRunAsLateButNotFailed() {
        ClientImpact impact = new ClientImpact(701, 0, 1000, 0, 1, 15_001, 500, "");

        assertThat(FAILOVER.broken(impact)).isEmpty();
        assertThat(FAILOVER.late(impact)).hasSize(2);
    }
}
