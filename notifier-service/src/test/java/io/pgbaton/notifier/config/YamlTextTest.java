package io.pgbaton.notifier.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.config.section.YamlText;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlTextTest {

    static Stream<Arguments> equivalentTexts() {
        return Stream.of(
                Arguments.of("a: &prod 'orders*'\nb: *prod", "{a: 'orders*', b: 'orders*'}"),
                Arguments.of(
                        "a: &a {x: 1, y: 1}\nb: {y: 2, <<: [*a, {x: 3, z: 3}]}",
                        "{a: {x: 1, y: 1}, b: {x: 1, y: 2, z: 3}}"),
                Arguments.of("---\na: [1]\n---\na: [2]\nb: 3\n---\n", "{a: [1, 2], b: 3}"),
                Arguments.of("subscriptions:\n  - 1\n---\n  - 2", "subscriptions: [1, 2]"),
                Arguments.of("\uFEFFa\u00A0:\r\n\u00A0\u00A0b:\u00A0'x\u00A0y'\u00A0\r\n", "a: {b: 'x\u00A0y'}"),
                Arguments.of("[no, 010, 08:00]", "['no', '010', '08:00']"));
    }

    @ParameterizedTest
    @MethodSource("equivalentTexts")
    void readsLikePlainForm(String written, String plain) throws Exception {
        assertThat(YamlText.tree("", written)).isEqualTo(YamlText.tree("", plain));
    }

    @ParameterizedTest
    @CsvSource({
        "a: *missing, undefined alias",
        "a: &a [*a], refers to itself",
        "a: &a {<<: *a}, refers to itself",
        "a: 1|---|a: 2, line 3"
    })
    void namesCause(String text, String cause) {
        assertThatThrownBy(() -> YamlText.tree("", text.replace('|', '\n'))).hasMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[*P, *P, *P]", "{<<: [*P, *P, *P]}"})
    void limitsExpansion(String level) {
        String text = IntStream.range(1, 30)
                .mapToObj(n -> "k" + n + ": &a" + n + " " + level.replace("P", "a" + (n - 1)))
                .collect(Collectors.joining("\n", "k0: &a0 {}\n", ""));

        assertThatThrownBy(() -> YamlText.tree("", text)).hasMessageContaining("too large");
    }

    @Test
    void anyTextIsReadOrRejectedOnOneLine() {
        List<String> parts = List.of(
                "a", ": ", "\n", "- ", "&x ", "*x", "<<", "[", "]", "{", "}", ",", "\n---\n", "\"", "\u00A0", "!!int ",
                "1", "? ", " ", "\\", "\0");
        Random random = new Random(1);
        for (int round = 0; round < 3_000; round++) {
            String text = random.ints(random.nextInt(12), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            try {
                assertThat(YamlText.tree("", text)).isNotNull();
            } catch (InvalidSubscriptionsException e) {
                assertThat(e.getMessage()).contains("invalid YAML").doesNotContain("\n");
            }
        }
    }
}
