/// The control loop, which executes one move at a time, with its backoff and the service actions that operators
/// request.
@NullMarked
package io.pgbaton.agent.act;

import org.jspecify.annotations.NullMarked;
