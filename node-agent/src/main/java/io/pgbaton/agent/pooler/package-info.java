/// Routes PgBouncer to the primary, and pauses its clients during a switchover.
@NullMarked
package io.pgbaton.agent.pooler;

import org.jspecify.annotations.NullMarked;
