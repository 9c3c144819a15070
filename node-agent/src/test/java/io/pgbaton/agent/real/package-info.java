/// Runs the agent as a process with real PostgreSQL servers and a real Kafka broker. The tests act as the failover
/// service by writing the decision log.
@NullMarked
package io.pgbaton.agent.real;

import org.jspecify.annotations.NullMarked;
