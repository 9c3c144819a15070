@NullMarked
package io.pgbaton.failover.warmup;

import org.jspecify.annotations.NullMarked;
