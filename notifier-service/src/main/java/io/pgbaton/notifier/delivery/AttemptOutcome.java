package io.pgbaton.notifier.delivery;

import java.time.Duration;
import java.time.Instant;

/// The result of one delivery attempt. `reply` is the receiver's response (an HTTP status or SMTP reply) or a
/// description of the error. It is a single line without secrets.
public sealed interface AttemptOutcome {

    String reply();

    record Delivered(String reply) implements AttemptOutcome {}

    /// Any outcome in which the message was not delivered.
    sealed interface Undelivered extends AttemptOutcome {}

    /// A temporary failure. `pause` is the delay that the receiver requested, or zero. `messageRejected` means that
    /// the receiver works, so other messages need not wait.
    record Failed(String reply, Duration pause, boolean messageRejected) implements Undelivered {

        public Failed(String reply, Duration pause) {
            this(reply, pause, false);
        }

        public static Failed because(String reply) {
            return new Failed(reply, Duration.ZERO);
        }
    }

    /// A permanent failure: a retry would get the same response.
    record Refused(String reply) implements Undelivered {}

    /// The receiver accepts no further deliveries (HTTP 410).
    record Gone(String reply) implements Undelivered {}

    /// Nothing was sent because the delivery is not due until `until`. This is not a receiver failure.
    record Postponed(Instant until, String reply) implements Undelivered {}

    /// The delivery was suppressed and will not be sent.
    record Withheld(String reply) implements Undelivered {}

    /// Returns the name of this outcome in metrics and in the delivery log.
    default String label() {
        return switch (this) {
            case Delivered _ -> "delivered";
            case Failed _ -> "failed";
            case Refused _ -> "refused";
            case Gone _ -> "gone";
            case Postponed _ -> "postponed";
            case Withheld _ -> "withheld";
        };
    }
}
