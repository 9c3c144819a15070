package io.pgbaton.notifier.httpclient;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import java.time.Duration;
import java.time.Instant;

/// A receiver's HTTP response. `text` is the start of the body on one line. `retryAfter` is that header's value, or
/// empty.
record ReceiverResponse(int status, String text, String retryAfter) {

    /// Only 2xx is a success, and 410 disables the receiver. 408, 429, 5xx and redirects are retried. Redirects are
    /// not followed, because that would bypass the address check.
    AttemptOutcome outcome(Instant now) {
        if (status / 100 == 2) {
            return new AttemptOutcome.Delivered("HTTP " + status);
        }
        String reply = "HTTP " + status + (text.isEmpty() ? "" : ": " + text);
        return switch (status) {
            case 410 -> new AttemptOutcome.Gone(reply);
            case 408 -> AttemptOutcome.Failed.because(reply);
            case 429, 503 ->
                new AttemptOutcome.Failed(
                        reply, retryAfter.isEmpty() ? Duration.ZERO : RetryAfter.parse(retryAfter, now));
            default -> status / 100 == 4 ? new AttemptOutcome.Refused(reply) : AttemptOutcome.Failed.because(reply);
        };
    }
}
