package io.pgbaton.notifier.httpclient;

import io.pgbaton.notifier.delivery.AttemptOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/// A receiver's HTTP response. `body` may be truncated. `retryAfter` is that header's value, or empty.
public record ReceiverResponse(int status, String body, String retryAfter) {

    private static final int MAX_TEXT_LENGTH = 200;

    /// These reject the message itself. An ingress can return any other status during a deployment.
    private static final Set<Integer> INVALID_MESSAGE = Set.of(400, 413, 422);

    /// How a type of receiver reports failures.
    public enum Convention {
        DEFAULT,
        /// Every failure except 410 is retried.
        STANDARD_WEBHOOKS,
        /// A connector responds with 200 even after a failure, which it describes in the body.
        TEAMS
    }

    public boolean isSuccess() {
        return status / 100 == 2;
    }

    /// Returns the start of the body as a single line.
    String text() {
        return body.substring(0, Math.min(body.length(), MAX_TEXT_LENGTH))
                .replaceAll("[\\p{Cntrl}\\s]+", " ")
                .strip();
    }

    public String describe() {
        return "HTTP " + status + (text().isEmpty() ? "" : ": " + text());
    }

    /// Redirects are retried but not followed, because that would bypass the address check.
    AttemptOutcome outcome(Convention convention, Instant now) {
        if (isSuccess() && !(convention == Convention.TEAMS && isConnectorError())) {
            return new AttemptOutcome.Delivered("HTTP " + status);
        }
        if (status == 410) {
            return new AttemptOutcome.Gone(describe());
        }
        if (convention != Convention.STANDARD_WEBHOOKS && INVALID_MESSAGE.contains(status)) {
            return new AttemptOutcome.Refused(describe());
        }
        return new AttemptOutcome.Failed(
                describe(),
                retryAfter.isEmpty() ? Duration.ZERO : RetryAfter.parse(retryAfter, now),
                INVALID_MESSAGE.contains(status));
    }

    /// A connector's body is `1` after a success, and a workflow's is empty.
    private boolean isConnectorError() {
        return status == 200 && !text().matches("(?i)1?|ok");
    }
}
