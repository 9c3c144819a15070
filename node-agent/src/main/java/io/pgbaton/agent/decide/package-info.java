/// Decides what the agent does next: moves, promotion steps, standby repairs, and plans for replication slots and
/// PgBouncer. These are pure functions of the server's state, the node's durable state and the decision log.
@NullMarked
package io.pgbaton.agent.decide;

import org.jspecify.annotations.NullMarked;
