@NullMarked
package io.pgbaton.agent.warmup;

import org.jspecify.annotations.NullMarked;
