package io.pgbaton.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Runs the short `./bench chaos` scenarios in which unauthorized clients write to a secured fleet's Kafka, and
/// those in which keys are rotated under load. They share one fleet and need no root privileges.
@Tag("long")
class UntrustedKafkaTest {

    private static final List<String> FORGERIES = List.of("forged-records", "replayed-records");
    private static final List<String> COMPROMISED_HOSTS = List.of("hindered-failover", "lying-node");
    private static final List<String> ROTATIONS = List.of("keys-replaced", "authority-replaced", "password-replaced");

    private static Map<String, JsonNode> outcomes = Map.of();

    @BeforeAll
    static void runScenarios() throws IOException, InterruptedException {
        outcomes = ChaosProcess.run(
                Stream.of(FORGERIES, COMPROMISED_HOSTS, ROTATIONS)
                        .flatMap(List::stream)
                        .toList(),
                "--agent",
                "lease=10s");
    }

    @ParameterizedTest
    @FieldSource("FORGERIES")
    void forgedAndReplayedRecordsCauseNoFailover(String scenario) {
        assertThat(checkedFigures(scenario).get("handovers").asInt()).isZero();
    }

    @ParameterizedTest
    @FieldSource("COMPROMISED_HOSTS")
    void compromisedHostAffectsOnlyItself(String scenario) {
        assertThat(checkedFigures(scenario).get("handovers").asInt()).isLessThanOrEqualTo(1);
    }

    @ParameterizedTest
    @FieldSource("ROTATIONS")
    void keyRotationDoesNotAffectClients(String scenario) {
        JsonNode figures = checkedFigures(scenario);
        assertThat(figures.get("handovers").asInt()).isZero();
        assertThat(figures.get("lost").asLong()).isZero();
    }

    /// Asserts that the scenario met its expectations, and returns the clients' figures.
    private static JsonNode checkedFigures(String scenario) {
        assertThat(outcomes).containsKey(scenario);
        JsonNode outcome = Objects.requireNonNull(outcomes.get(scenario));
        assertThat(outcome.get("broken")).as(outcome.toPrettyString()).isEmpty();
        JsonNode figures = outcome.get("figures");
        assertThat(figures.get("conflicts").asLong()).isZero();
        assertThat(figures.get("acknowledged").asLong()).isPositive();
        return figures;
    }
}
