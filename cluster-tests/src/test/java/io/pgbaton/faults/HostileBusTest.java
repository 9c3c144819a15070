package io.pgbaton.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// A secured fleet, and everybody who gets at its bus or would like to: the short form of what `./bench chaos`
/// plays. And its keys are replaced while clients write. All on one fleet, which needs no root.
class HostileBusTest {

    private static final List<String> IN_VAIN = List.of("forged-records", "replayed-records");
    private static final List<String> HINDERING = List.of("hindered-failover", "lying-node");
    private static final List<String> ROTATIONS = List.of("keys-replaced", "authority-replaced", "password-replaced");

    private static Map<String, JsonNode> outcomes = Map.of();

    @BeforeAll
    static void playTheScenes() throws IOException, InterruptedException {
        outcomes = ChaosProcess.play(
                Stream.of(IN_VAIN, HINDERING, ROTATIONS).flatMap(List::stream).toList(), "--agent", "lease=10s");
    }

    @ParameterizedTest
    @FieldSource("IN_VAIN")
    void nothingComesOfWhatOthersSign(String scene) {
        assertThat(played(scene).get("handovers").asInt()).isZero();
    }

    @ParameterizedTest
    @FieldSource("HINDERING")
    void whoHasAHostHarmsThatHostAlone(String scene) {
        assertThat(played(scene).get("handovers").asInt()).isLessThanOrEqualTo(1);
    }

    @ParameterizedTest
    @FieldSource("ROTATIONS")
    void keysAreReplacedAndClientsDoNotNotice(String scene) {
        JsonNode figures = played(scene);
        assertThat(figures.get("handovers").asInt()).isZero();
        assertThat(figures.get("lost").asLong()).isZero();
    }

    /// What the clients saw, once nothing about it is broken.
    private static JsonNode played(String scene) {
        assertThat(outcomes).containsKey(scene);
        JsonNode outcome = Objects.requireNonNull(outcomes.get(scene));
        assertThat(outcome.get("broken")).as(outcome.toPrettyString()).isEmpty();
        JsonNode figures = outcome.get("figures");
        assertThat(figures.get("conflicts").asLong()).isZero();
        assertThat(figures.get("acknowledged").asLong()).isPositive();
        return figures;
    }
}
