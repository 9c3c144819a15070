/// Loads time-critical code before its first use.
@NullMarked
package io.pgbaton.agent.warmup;

import org.jspecify.annotations.NullMarked;
