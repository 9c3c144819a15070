/// Runs time-critical code ahead of need, so that its first real use is fast.
@NullMarked
package io.pgbaton.agent.warmup;

import org.jspecify.annotations.NullMarked;
