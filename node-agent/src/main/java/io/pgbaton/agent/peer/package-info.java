/// Requests to the other agents of the cluster: lease grants, WAL tails and connectivity checks.
@NullMarked
package io.pgbaton.agent.peer;

import org.jspecify.annotations.NullMarked;
