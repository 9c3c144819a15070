package io.pgbaton.notifier.route;

import java.time.Instant;

/// The decision whether to send a notification.
public sealed interface Verdict {

    record Tell() implements Verdict {}

    /// Evaluate again at `at`.
    record Later(Instant at, String why) implements Verdict {}

    record Never(String why) implements Verdict {}
}
