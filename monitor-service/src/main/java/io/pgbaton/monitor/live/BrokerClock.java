package io.pgbaton.monitor.live;

import java.time.Duration;
import java.time.Instant;

/// Converts broker timestamps to the monitor's clock without assuming that the clocks agree. The smallest observed
/// delay is taken as the clock offset. The backlog read at startup thus gets its true age, and a wrong broker clock
/// does not make nodes appear unreachable.
final class BrokerClock {

    /// Two windows are kept, so an offset that grows after a manual clock change is learned within two minutes.
    private static final Duration WINDOW = Duration.ofMinutes(1);

    private Instant windowEnd = Instant.MIN;
    private Duration previousMinimum = Duration.ofDays(36_500);
    private Duration currentMinimum = Duration.ofDays(36_500);

    Instant toLocalTime(Instant brokerTime, Instant now) {
        if (now.isAfter(windowEnd)) {
            previousMinimum = currentMinimum;
            currentMinimum = Duration.between(brokerTime, now);
            windowEnd = now.plus(WINDOW);
        }
        currentMinimum = shorter(currentMinimum, Duration.between(brokerTime, now));
        return earlier(brokerTime.plus(shorter(previousMinimum, currentMinimum)), now);
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
