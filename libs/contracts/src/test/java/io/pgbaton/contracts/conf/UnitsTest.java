package io.pgbaton.contracts.conf;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnitsTest {

    private final Random random = new Random(29);

    @Test
    void everySizeSpellingHasTheSameValue() {
        for (int i = 0; i < 2_000; i++) {
            long amount = random.nextInt(1_000_000);
            int power = random.nextInt(5);
            String unit = power == 0 ? pick("", "B") : "KMGT".charAt(power - 1) + pick("", "B", "iB");
            String text = vary(amount, unit);
            assertThat(Units.bytes(text)).as(text).contains(amount << (10 * power));
        }
    }

    @Test
    void everyDurationSpellingHasTheSameValue() {
        Map<String, Duration> units = Map.of(
                "ms",
                Duration.ofMillis(1),
                "s",
                Duration.ofSeconds(1),
                "m",
                Duration.ofMinutes(1),
                "min",
                Duration.ofMinutes(1),
                "h",
                Duration.ofHours(1),
                "d",
                Duration.ofDays(1));
        for (int i = 0; i < 2_000; i++) {
            long amount = random.nextInt(1_000_000);
            String unit = pick("ms", "s", "m", "min", "h", "d");
            String text = vary(amount, unit);
            assertThat(Units.duration(text))
                    .as(text)
                    .contains(Objects.requireNonNull(units.get(unit)).multipliedBy(amount));
        }
    }

    @Test
    void numberWithoutUnitIsSecondsOnlyWhereRequested() {
        assertThat(Units.duration("30")).isEmpty();
        assertThat(Units.durationOrSeconds("30")).contains(Duration.ofSeconds(30));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "MB", "-1", "-1s", "1.5h", "1 2s", "1PB", "1w", "999999999999999TB", "999999999999999d"})
    void rejectsInvalidAndOverflowingValues(String text) {
        assertThat(Units.bytes(text)).isEmpty();
        assertThat(Units.durationOrSeconds(text)).isEmpty();
    }

    private String vary(long amount, String unit) {
        return pick("", " ")
                + amount
                + pick("", " ")
                + pick(unit, unit.toUpperCase(Locale.ROOT), unit.toLowerCase(Locale.ROOT));
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
