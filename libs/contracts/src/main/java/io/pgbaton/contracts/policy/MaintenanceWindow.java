package io.pgbaton.contracts.policy;

import io.pgbaton.contracts.text.WeeklyTimes;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The weekly times at which operations may stop a server. The window is open whenever the local time is in its range,
/// also when daylight saving time skips or repeats an hour. A range that spans midnight belongs to its first day.
///
/// The zone is looked up only when it is used, so that a reader with older time zone data can still read the view.
/// Those methods throw [DateTimeException] for an unknown zone.
public record MaintenanceWindow(Set<DayOfWeek> days, LocalTime from, LocalTime to, String zone) {

    private static final Pattern SYNTAX = Pattern.compile(
            "(?:([a-z][a-z, -]*) )?(\\d\\d?:\\d\\d) ?- ?(\\d\\d?:\\d\\d) ([\\w/+:-]+)", Pattern.CASE_INSENSITIVE);
    private static final int MAX_LENGTH = 150;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mm VV", Locale.ENGLISH);

    /// Daylight saving time can skip one week's window entirely.
    private static final int DAYS_TO_SEARCH = 15;

    public MaintenanceWindow {
        days = Set.copyOf(days);
    }

    /// Parses `[DAYS] HH:MM-HH:MM ZONE`, or throws [IllegalArgumentException] with the cause.
    public static MaintenanceWindow parse(String text) {
        Matcher parts =
                SYNTAX.matcher(text.length() > MAX_LENGTH ? "" : text.strip().replaceAll("\\s+", " "));
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "it must be days, times and a time zone, such as \"sat,sun 02:00-04:00 Europe/Berlin\"");
        }
        if (WeeklyTimes.time(parts.group(2)).equals(WeeklyTimes.time(parts.group(3)))
                && !parts.group(3).equals("24:00")) {
            throw new IllegalArgumentException("the start and the end are equal; use 00:00-24:00 for a whole day");
        }
        if (parts.group(2).equals("24:00")) {
            throw new IllegalArgumentException("a window cannot start at 24:00; use 00:00 of the next day");
        }
        Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
        for (String range :
                Objects.requireNonNullElse(parts.group(1), "mon-sun").split(",", -1)) {
            days.addAll(WeeklyTimes.days(range.strip()));
        }
        return new MaintenanceWindow(
                days, WeeklyTimes.time(parts.group(2)), WeeklyTimes.time(parts.group(3)), parts.group(4));
    }

    /// Finds the zone in any letter case.
    public ZoneId zoneId() {
        try {
            return ZoneId.of(zone);
        } catch (DateTimeException e) {
            return ZoneId.of(ZoneId.getAvailableZoneIds().stream()
                    .filter(zone::equalsIgnoreCase)
                    .findFirst()
                    .orElseThrow(() ->
                            new DateTimeException("\"" + zone + "\" is not a time zone such as Europe/Berlin", e)));
        }
    }

    public boolean isOpen(Instant time) {
        ZonedDateTime local = time.atZone(zoneId());
        boolean started =
                days.contains(local.getDayOfWeek()) && !local.toLocalTime().isBefore(from);
        boolean beforeEnd = local.toLocalTime().isBefore(to);
        return to.isAfter(from)
                ? started && beforeEnd
                : started || (beforeEnd && days.contains(local.getDayOfWeek().minus(1)));
    }

    /// Returns the first time from `earliest` on at which the window is open, and still is after `margin`.
    public Instant next(Instant earliest, Duration margin) {
        LocalDate today = LocalDate.ofInstant(earliest, zoneId());
        Stream<Instant> openings =
                today.datesUntil(today.plusDays(DAYS_TO_SEARCH)).flatMap(this::openingsOn);
        return Stream.concat(Stream.of(earliest), openings)
                .filter(time -> !time.isBefore(earliest) && isOpen(time) && isOpen(time.plus(margin)))
                .findFirst()
                .orElseThrow(() -> new DateTimeException("the window " + this + " never opens"));
    }

    /// Returns the times at which the clocks show `from` or skip it.
    private Stream<Instant> openingsOn(LocalDate day) {
        LocalDateTime start = day.atTime(from);
        ZoneOffsetTransition change = zoneId().getRules().getTransition(start);
        return change != null && change.isGap()
                ? Stream.of(change.getInstant())
                : zoneId().getRules().getValidOffsets(start).stream().map(start::toInstant);
    }

    /// Formats a time as in `Sun 2027-01-10 02:00 Europe/Berlin`.
    public static String format(Instant time, ZoneId zone) {
        return TIME.format(time.atZone(zone));
    }

    /// Returns the stored form.
    @Override
    public String toString() {
        String names = days.size() == DayOfWeek.values().length
                ? "mon-sun"
                : days.stream()
                        .sorted()
                        .map(day -> day.name().substring(0, 3).toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(","));
        return names + " " + from + "-" + (to.equals(LocalTime.MIDNIGHT) ? "24:00" : to) + " " + zone;
    }
}
