package io.pgbaton.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.fleet.hosts.HostRequirements;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Runs a representative subset of `./bench switchover --faults`, in which one step of a switchover fails. Each
/// scenario also checks that the CLI's exit status matches the resulting primary.
@Tag("long")
class SwitchoverFaultsTest {

    private static final List<String> BACK = List.of("switchover-pooler-busy");

    /// Scenarios in which only another server can become the primary.
    private static final List<String> FORWARD = List.of(
            "switchover-pooler-idle-session",
            "switchover-stopping-host-gone",
            "switchover-electing-old-primary-gone",
            "switchover-returning-agent-killed");

    /// Scenarios whose result depends on a race with the fault. The old primary may be chosen if the target is
    /// late.
    private static final List<String> EITHER = List.of(
            "switchover-pooler-killed",
            "switchover-stopping-agent-killed",
            "switchover-stopping-server-killed",
            "switchover-stopping-server-frozen",
            "switchover-stopping-service-killed",
            "switchover-electing-target-gone",
            "switchover-electing-service-killed",
            "switchover-promoting-target-killed",
            "switchover-promoting-agent-killed",
            "switchover-promoting-service-killed");

    private static final String POOLER_FAILOVER = "pooler-host-gone";

    private static final String ROLLED_BACK_OUTPUT = "exit 18: .*primary.*";
    private static final String COMPLETED_OUTPUT =
            "exit (0: done in .*: n\\d is primary of orders, .*|22: .* is primary now: .*)";

    private static Map<String, JsonNode> outcomes = Map.of();

    @BeforeAll
    static void runScenarios() throws IOException, InterruptedException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        List<String> all = Stream.of(BACK, FORWARD, EITHER, List.of(POOLER_FAILOVER))
                .flatMap(List::stream)
                .toList();
        outcomes = ChaosProcess.run(all);
    }

    @ParameterizedTest
    @FieldSource("BACK")
    void primaryStaysAndCliReportsCause(String scenario) {
        JsonNode outcome = checkedOutcome(scenario);

        assertThat(outcome.get("figures").get("handovers").asInt()).isZero();
        assertThat(cliOutput(outcome)).startsWith("exit 18: ").contains("stays primary: the PgBouncer of");
    }

    @ParameterizedTest
    @FieldSource("FORWARD")
    void anotherServerTakesOverAndCliReportsIt(String scenario) {
        JsonNode outcome = checkedOutcome(scenario);

        assertThat(outcome.get("figures").get("handovers").asInt()).isEqualTo(1);
        assertThat(cliOutput(outcome)).matches(COMPLETED_OUTPUT);
    }

    @ParameterizedTest
    @FieldSource("EITHER")
    void cliReportsResultingPrimary(String scenario) {
        JsonNode outcome = checkedOutcome(scenario);

        boolean back = outcome.get("figures").get("handovers").asInt() == 0;
        assertThat(cliOutput(outcome)).matches(back ? ROLLED_BACK_OUTPUT : COMPLETED_OUTPUT);
    }

    /// Not a switchover, but it shares the fleet with the other PgBouncer scenarios.
    @Test
    void pooledClientsWriteAgainAfterHostLoss() {
        JsonNode outcome = checkedOutcome(POOLER_FAILOVER);

        assertThat(outcome.get("figures").get("handovers").asInt()).isEqualTo(1);
        assertThat(outcome.get("notes").get(0).asText()).startsWith("writes through PgBouncer resumed");
    }

    private static String cliOutput(JsonNode outcome) {
        return outcome.get("notes").get(0).asText();
    }

    /// Asserts that the scenario ended with one primary and never had two, and returns its outcome.
    private static JsonNode checkedOutcome(String scenario) {
        assertThat(outcomes).containsKey(scenario);
        JsonNode outcome = Objects.requireNonNull(outcomes.get(scenario));
        assertThat(outcome.get("broken")).as(outcome.toPrettyString()).isEmpty();
        assertThat(outcome.get("skipped").asText()).isEmpty();
        JsonNode figures = outcome.get("figures");
        assertThat(figures.get("conflicts").asLong()).isZero();
        assertThat(figures.get("acknowledged").asLong()).isPositive();
        return outcome;
    }
}
