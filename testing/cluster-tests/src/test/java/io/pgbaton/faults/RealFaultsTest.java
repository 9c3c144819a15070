package io.pgbaton.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.fleet.hosts.HostRequirements;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs a representative subset of `./bench chaos --short` with real servers on separate hosts. It checks what
/// clients observe, which must hold on any machine. Only the benchmark checks durations.
@Tag("integration")
class RealFaultsTest {

    /// The scenarios that share one fleet, which are all except `agent-killed`.
    private static final List<String> SCENARIOS = List.of(
            "postmaster-killed",
            "host-gone",
            "kafka-gone",
            "service-killed-freezing",
            "decisions-replayed",
            "decisions-lost",
            "poison");

    private static final Map<String, JsonNode> OUTCOMES = new HashMap<>();

    @BeforeAll
    static void runScenarios() throws IOException, InterruptedException {
        String missing = HostRequirements.missing().orElse("");
        assumeTrue(missing.isEmpty(), missing);
        OUTCOMES.putAll(ChaosProcess.run(SCENARIOS));
        // Rule V2 holds only if the guard restarts the agent within the lease. A busy test machine needs a longer
        // lease; ./bench failover measures the restart time on an idle one.
        OUTCOMES.putAll(ChaosProcess.run(List.of("agent-killed"), "--agent", "lease=10s"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"postmaster-killed", "host-gone", "service-killed-freezing", "decisions-lost", "poison"})
    void failsOverWithoutSplitBrain(String scenario) {
        JsonNode figures = checkedFigures(scenario);

        assertThat(figures.get("handovers").asInt()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"agent-killed", "kafka-gone", "decisions-replayed"})
    void causesNoFailoverAndLosesNoCommit(String scenario) {
        JsonNode figures = checkedFigures(scenario);

        assertThat(figures.get("handovers").asInt()).isZero();
        assertThat(figures.get("lost").asLong()).isZero();
    }

    /// Asserts that the scenario met its expectations, and returns the clients' figures.
    private static JsonNode checkedFigures(String scenario) {
        assertThat(OUTCOMES).containsKey(scenario);
        JsonNode outcome = Objects.requireNonNull(OUTCOMES.get(scenario));
        assertThat(outcome.get("broken")).as(outcome.toPrettyString()).isEmpty();
        JsonNode figures = outcome.get("figures");
        assertThat(figures.get("conflicts").asLong()).isZero();
        assertThat(figures.get("acknowledged").asLong()).isPositive();
        return figures;
    }
}
