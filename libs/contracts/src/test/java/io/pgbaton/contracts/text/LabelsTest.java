package io.pgbaton.contracts.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LabelsTest {

    @Test
    void parsesLabels() {
        assertThat(Labels.parse("team=payments, tier=1")).isEqualTo(Map.of("team", "payments", "tier", "1"));
        assertThat(Labels.parse(" ")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"team", "Team=x", "team=", "team=a b", "team=a,team=b", "location=dc1", "a=b,", "x=\"1\""})
    void rejectsInvalidLabels(String text) {
        assertThatThrownBy(() -> Labels.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("team=payments, tier=1");
    }

    @Test
    void dropsInvalidLabelsFromUntrustedInput() {
        assertThat(Labels.of(Map.of("team", "payments", "<b>", "1", "tier", "<script>")))
                .isEqualTo(Map.of("team", "payments"));
    }

    @Test
    void laterLabelsTakePrecedence() {
        assertThat(Labels.merged(List.of(Map.of("tier", "2", "env", "prod"), Map.of("tier", "1"))))
                .isEqualTo(Map.of("tier", "1", "env", "prod"));
    }
}
