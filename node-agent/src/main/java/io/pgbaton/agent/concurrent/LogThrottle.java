package io.pgbaton.agent.concurrent;

import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;

/// Limits a recurring log message to once a minute.
public final class LogThrottle {

    private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private long loggedAt = System.nanoTime() - INTERVAL_NANOS;
    private String last = "";

    /// Logs "Failed to `purpose`" with the cause, if that message is due.
    public void failed(Logger log, String purpose, Exception cause) {
        String message = cause instanceof SQLException ? String.valueOf(cause.getMessage()) : cause.toString();
        String reason = message.lines().findFirst().orElse("");
        if (isDue(reason)) {
            log.warn("Failed to {}: {}", purpose, reason);
        }
    }

    /// Returns true for at most one caller per minute.
    public boolean isDue() {
        return isDue("");
    }

    /// Like [#isDue()], but also true whenever the message changes.
    public synchronized boolean isDue(String message) {
        long now = System.nanoTime();
        if (message.equals(last) && now - loggedAt < INTERVAL_NANOS) {
            return false;
        }
        last = message;
        loggedAt = now;
        return true;
    }
}
