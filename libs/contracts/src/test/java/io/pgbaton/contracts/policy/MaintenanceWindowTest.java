package io.pgbaton.contracts.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceWindowTest {

    private static final Duration MARGIN = Duration.ofSeconds(15);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            'Sunday, SAT  2:00 - 4:00 Europe/Berlin ' | sat,sun 02:00-04:00 Europe/Berlin
            sat-mon 22:00-00:00 utc                   | mon,sat,sun 22:00-24:00 utc
            00:00-24:00 +02:00                        | mon-sun 00:00-24:00 +02:00
            """)
    void normalizesWindow(String text, String stored) {
        assertThat(PolicySetting.MAINTENANCE_WINDOW.canonical(text)).isEqualTo(stored);
        assertThat(MaintenanceWindow.parse(stored).zoneId()).isNotNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                    | days, times and a time zone
            sun 02:00-04:00       | days, times and a time zone
            son 02:00-04:00 UTC   | "son" is not a day
            sat,,sun 2:00-4:00 Z  | "" is not a day
            sun 02:00-25:00 UTC   | "25:00" is not a time
            sun 02:00-02:00 UTC   | the start and the end are equal
            sun 24:00-02:00 UTC   | cannot start at 24:00
            """)
    void namesTheCauseOfAnInvalidWindow(String text, String cause) {
        assertThatThrownBy(() -> PolicySetting.MAINTENANCE_WINDOW.canonical(text))
                .hasMessageContainingAll("maintenance_window", cause);
    }

    /// Berlin's clocks move from 2:00 to 3:00 on March 28, 2027, and from 3:00 to 2:00 on October 31. Both are Sundays.
    @ParameterizedTest
    @CsvSource({
        // across midnight
        "fri 22:00-02:00, 2027-01-08T20:59:00Z, 2027-01-08T21:00:00Z",
        "fri 22:00-02:00, 2027-01-09T00:30:00Z, 2027-01-09T00:30:00Z",
        "fri 22:00-02:00, 2027-01-09T00:59:50Z, 2027-01-15T21:00:00Z",
        "fri 22:00-02:00, 2027-01-08T00:30:00Z, 2027-01-08T21:00:00Z",
        "sat-sun 00:00-24:00, 2027-01-09T22:59:59Z, 2027-01-09T22:59:59Z",
        // the skipped hour
        "sun 04:00-05:00, 2027-03-27T12:00:00Z, 2027-03-28T02:00:00Z",
        "sun 02:00-03:00, 2027-03-27T12:00:00Z, 2027-04-04T00:00:00Z",
        "sun 02:30-03:15, 2027-03-27T12:00:00Z, 2027-03-28T01:00:00Z",
        "sat 23:00-02:30, 2027-03-28T01:00:00Z, 2027-04-03T21:00:00Z",
        // the repeated hour
        "sun 02:00-03:00, 2027-10-31T01:30:00Z, 2027-10-31T01:30:00Z",
        "sun 02:15-02:45, 2027-10-31T00:50:00Z, 2027-10-31T01:15:00Z",
        "sat 23:00-04:00, 2027-10-31T02:30:00Z, 2027-10-31T02:30:00Z",
    })
    void followsTheLocalClock(String window, Instant now, Instant next) {
        assertThat(MaintenanceWindow.parse(window + " Europe/Berlin").next(now, MARGIN))
                .isEqualTo(next);
    }

    @Test
    void storedFormKeepsTheWindowAndEveryWindowOpensWithinTwoWeeks() {
        Random random = new Random(1);
        List<String> zones = ZoneId.getAvailableZoneIds().stream().sorted().toList();
        for (int round = 0; round < 2_000; round++) {
            LocalTime from = LocalTime.of(random.nextInt(24), random.nextInt(60));
            MaintenanceWindow window = new MaintenanceWindow(
                    EnumSet.copyOf(random.ints(2, 1, 8).mapToObj(DayOfWeek::of).toList()),
                    from,
                    from.plusMinutes(random.nextInt(1, 1_440)),
                    zones.get(random.nextInt(zones.size())));
            Instant now = Instant.parse("2027-01-01T00:00:00Z").plusSeconds(random.nextInt(365 * 86_400));
            Instant next = window.next(now, MARGIN);

            assertThat(MaintenanceWindow.parse(window.toString())).isEqualTo(window);
            assertThat(next).isBetween(now, now.plus(Duration.ofDays(14)));
            assertThat(window.isOpen(next)).as("%s at %s", window, next).isTrue();
        }
    }

    @Test
    void randomTextIsParsedOrRefused() {
        Random random = new Random(2);
        List<String> pieces = List.of("mon", "sun", "-", ",", " ", " ", "2:00", "24:00", "99:99", "UTC", "/", "\n");
        for (int round = 0; round < 20_000; round++) {
            String text = random.ints(random.nextInt(12), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            try {
                String stored = PolicySetting.MAINTENANCE_WINDOW.canonical(text);
                assertThat(PolicySetting.MAINTENANCE_WINDOW.canonical(stored)).isEqualTo(stored);
            } catch (IllegalArgumentException e) {
                assertThat(e.getMessage()).startsWith("maintenance_window").doesNotContain("\n");
            }
        }
    }
}
