/// Tests for retry schedules and circuit breakers.
@NullMarked
package io.pgbaton.notifier.delivery;

import org.jspecify.annotations.NullMarked;
