/// Immutable values that describe deliveries, attempts, retries and circuit breakers. No I/O.
@NullMarked
package io.pgbaton.notifier.delivery;

import org.jspecify.annotations.NullMarked;
