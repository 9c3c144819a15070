/// Communication with the guard, a separate process that starts PostgreSQL and kills it when the lease expires.
@NullMarked
package io.pgbaton.agent.guard;

import org.jspecify.annotations.NullMarked;
