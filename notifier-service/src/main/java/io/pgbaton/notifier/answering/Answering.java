package io.pgbaton.notifier.answering;

import io.pgbaton.notifier.endpoint.Endpoint;
import java.time.Instant;
import java.util.function.UnaryOperator;

/// A receiver whose service calls the notifier back when a user acknowledges an incident. Callbacks are signed.
public interface Answering extends Endpoint {

    /// An incoming request. `header` returns the value of the named header, or an empty string.
    record Call(UnaryOperator<String> header, String body) {}

    /// The result of verifying and parsing a callback.
    sealed interface Heard {}

    /// The signature matches none of this receiver's keys, or its timestamp is out of range.
    record Stranger() implements Heard {}

    /// The callback is authentic but requires no action.
    record Nothing() implements Heard {}

    /// A user acknowledged an incident at time `at`. `incident` is the incident's ID or the text form of its key.
    record TakenOn(String incident, String by, Instant at) implements Heard {}

    Heard hear(Call call, Instant now);
}
