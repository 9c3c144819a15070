package io.pgbaton.cli.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParameterTextTest {

    @Test
    void readsWhatItPrints() {
        SplittableRandom random = new SplittableRandom(1);
        String alphabet = "an0 '\"\\#=,%é";
        for (int round = 0; round < 2_000; round++) {
            Map<String, String> settings = Map.of(
                    "a.b",
                    random.ints(random.nextInt(9), 0, alphabet.length())
                            .mapToObj(at -> alphabet.substring(at, at + 1))
                            .collect(Collectors.joining()));
            assertThat(ParameterText.parse(ParameterText.format(settings))).isEqualTo(settings);
        }
    }

    @Test
    void readsOrdinaryFile() {
        assertThat(
                        ParameterText.parse(
                                "\uFEFF# it's tuned\r\nWork_Mem 4MB\r\n\r\n\twork_mem=8MB # don't raise\r\nTimeZone = 'Europe/Berlin'"))
                .isEqualTo(Map.of("work_mem", "8MB", "timezone", "Europe/Berlin"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"work_mem", "work_mem =", "work_mem: secret", "work_mem = 'secret", "work_mem = a secret"})
    void namesTheLineOfAnErrorWithoutTheValue(String line) {
        assertThatThrownBy(() -> ParameterText.parse("\n" + line))
                .hasMessageStartingWith("line 2: ")
                .hasMessageNotContaining("secret");
    }
}
