package io.pgbaton.service.access;

/// The result of an authorization check. `why` is a message for the caller.
public sealed interface AccessVerdict {

    record Allowed() implements AccessVerdict {}

    /// The caller must authenticate.
    record LoginNeeded() implements AccessVerdict {}

    record Refused(String why) implements AccessVerdict {}

    /// The response is 404, whether or not the resource exists.
    record Hidden(String why) implements AccessVerdict {}
}
