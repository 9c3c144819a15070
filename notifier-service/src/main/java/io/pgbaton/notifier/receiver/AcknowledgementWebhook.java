package io.pgbaton.notifier.receiver;

import java.time.Instant;
import java.util.function.UnaryOperator;

/// A receiver whose service calls the notifier back when a user acknowledges an incident. Callbacks are signed.
public interface AcknowledgementWebhook extends NotificationReceiver {

    /// An incoming request. `header` returns the value of the named header, or an empty string.
    record Callback(UnaryOperator<String> header, String body) {}

    /// The result of verifying and parsing a callback.
    sealed interface CallbackResult {}

    /// The signature matches none of this receiver's keys, or its timestamp is out of range.
    record InvalidSignature() implements CallbackResult {}

    /// The callback is authentic but requires no action.
    record Ignored() implements CallbackResult {}

    /// A user acknowledged an incident at time `at`. `incident` is the incident's ID or the text form of its key.
    record Acknowledged(String incident, String by, Instant at) implements CallbackResult {}

    CallbackResult handle(Callback call, Instant now);
}
