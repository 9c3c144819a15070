/// Queues deliveries in order per cluster and receiver, attempts them and records the outcomes.
@NullMarked
package io.pgbaton.notifier.dispatch;

import org.jspecify.annotations.NullMarked;
