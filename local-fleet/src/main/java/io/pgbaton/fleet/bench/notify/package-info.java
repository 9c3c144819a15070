/// Measures the notifier's throughput and latency, from events on a dedicated broker to webhooks.
@NullMarked
package io.pgbaton.fleet.bench.notify;

import org.jspecify.annotations.NullMarked;
