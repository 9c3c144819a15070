/// Simulates failovers in memory at startup, so that the failover code is loaded and compiled before it is needed.
@NullMarked
package io.pgbaton.failover.warmup;

import org.jspecify.annotations.NullMarked;
