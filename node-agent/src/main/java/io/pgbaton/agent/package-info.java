/// The agent that runs on the host of each PostgreSQL server. Start reading at [io.pgbaton.agent.moves.Reconciler].
@NullMarked
package io.pgbaton.agent;

import org.jspecify.annotations.NullMarked;
