package io.pgbaton.notifier.route;

import java.time.Instant;

/// The decision whether to send a notification.
public sealed interface NotificationVerdict {

    record Send() implements NotificationVerdict {}

    /// Evaluate again at `at`.
    record Postpone(Instant at, String reason) implements NotificationVerdict {}

    record Suppress(String reason) implements NotificationVerdict {}
}
