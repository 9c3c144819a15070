/// Pure plans for replication slots, PgBouncer and witnesses, derived from the view.
@NullMarked
package io.pgbaton.agent.plan;

import org.jspecify.annotations.NullMarked;
