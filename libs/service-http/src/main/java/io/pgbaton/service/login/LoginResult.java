package io.pgbaton.service.login;

import io.pgbaton.service.access.Caller;

/// The result of authenticating a request.
public sealed interface LoginResult {

    /// The request has no credentials that pgbaton issued.
    record None() implements LoginResult {}

    record Accepted(Caller caller) implements LoginResult {}

    /// `why` is a message for the caller. It never contains the credentials.
    record Rejected(String why) implements LoginResult {}
}
