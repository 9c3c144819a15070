package io.pgbaton.notifier.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActiveHoursTest {

    private static final ActiveHours OFFICE = new ActiveHours(
            EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY),
            LocalTime.of(8, 0),
            LocalTime.of(18, 0),
            ZoneId.of("Europe/Berlin"));
    private static final ActiveHours NIGHT = new ActiveHours(
            EnumSet.of(DayOfWeek.FRIDAY), LocalTime.of(22, 0), LocalTime.of(6, 0), ZoneId.of("Europe/Berlin"));

    /// November 23, 2026 is a Monday, when Berlin is one hour ahead of UTC.
    @ParameterizedTest
    @CsvSource({
        "2026-11-23T07:00:00Z, 2026-11-23T07:00:00Z",
        "2026-11-23T06:59:00Z, 2026-11-23T07:00:00Z",
        "2026-11-23T17:00:00Z, 2026-11-24T07:00:00Z",
        "2026-11-27T20:00:00Z, 2026-11-30T07:00:00Z",
        // Daylight saving time starts on the day in between.
        "2026-03-28T12:00:00Z, 2026-03-30T06:00:00Z",
    })
    void postponesUntilNextWorkingHours(Instant now, Instant expected) {
        assertThat(OFFICE.next(now)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "2026-11-27T21:00:00Z, 2026-11-27T21:00:00Z",
        "2026-11-28T04:59:00Z, 2026-11-28T04:59:00Z",
        "2026-11-28T05:00:00Z, 2026-12-04T21:00:00Z",
    })
    void overnightRangeBelongsToItsStartDay(Instant now, Instant expected) {
        assertThat(NIGHT.next(now)).isEqualTo(expected);
    }

    /// Clocks move from 2:00 to 3:00 on March 29, and from 3:00 back to 2:00 on October 25.
    @ParameterizedTest
    @CsvSource({
        "2026-03-28T21:30:00Z, 2026-03-28T21:30:00Z",
        "2026-03-29T03:59:00Z, 2026-03-29T03:59:00Z",
        "2026-03-29T04:00:00Z, 2026-03-29T20:00:00Z",
        "2026-10-25T04:59:00Z, 2026-10-25T04:59:00Z",
        "2026-10-25T05:00:00Z, 2026-10-25T21:00:00Z",
    })
    void followsLocalTimeAcrossDaylightSavingChanges(Instant now, Instant expected) {
        ActiveHours everyNight = new ActiveHours(
                EnumSet.allOf(DayOfWeek.class), LocalTime.of(22, 0), LocalTime.of(6, 0), ZoneId.of("Europe/Berlin"));

        assertThat(everyNight.next(now)).isEqualTo(expected);
    }

    @Test
    void shiftsRangeInSkippedHourForward() {
        ActiveHours early = new ActiveHours(
                EnumSet.of(DayOfWeek.SUNDAY), LocalTime.of(2, 15), LocalTime.of(2, 45), ZoneId.of("Europe/Berlin"));

        assertThat(early.next(Instant.parse("2026-03-29T00:00:00Z"))).isEqualTo(Instant.parse("2026-03-29T01:15:00Z"));
    }

    @Test
    void equalStartAndEndMeansWholeDay() {
        ActiveHours monday =
                new ActiveHours(EnumSet.of(DayOfWeek.MONDAY), LocalTime.MIDNIGHT, LocalTime.MIDNIGHT, ZoneOffset.UTC);

        assertThat(monday.next(Instant.parse("2026-11-23T23:59:59Z"))).isEqualTo(Instant.parse("2026-11-23T23:59:59Z"));
        assertThat(monday.next(Instant.parse("2026-11-24T00:00:00Z"))).isEqualTo(Instant.parse("2026-11-30T00:00:00Z"));
    }
}
