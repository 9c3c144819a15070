package io.pgbaton.notifier.httpclient;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;

/// Parses the `Retry-After` header, which holds seconds or a date. The delay is capped at one day.
final class RetryAfter {

    private static final Duration MAX_DELAY = Duration.ofDays(1);

    private RetryAfter() {}

    static Duration parse(String value, Instant now) {
        Duration requested = value.strip().matches("\\d{1,9}")
                ? Duration.ofSeconds(Long.parseLong(value.strip()))
                : untilDate(value.strip(), now);
        if (requested.isNegative()) {
            return Duration.ZERO;
        }
        return requested.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : requested;
    }

    private static Duration untilDate(String date, Instant now) {
        try {
            Instant until = ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant();
            return Duration.between(now, until);
        } catch (DateTimeException e) {
            return Duration.ZERO;
        }
    }
}
