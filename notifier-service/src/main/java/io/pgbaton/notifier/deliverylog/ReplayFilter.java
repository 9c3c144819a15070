package io.pgbaton.notifier.deliverylog;

import java.time.Instant;

/// Selects completed deliveries to replay: by `id`, or by `target` (`kind:name`), `cluster` and start time. Empty
/// values match everything. Successful deliveries are included only if `delivered` is set.
public record ReplayFilter(String id, String target, String cluster, Instant since, boolean delivered) {}
