/// Finds and kills the server's processes, and runs PostgreSQL's programs with timeouts.
@NullMarked
package io.pgbaton.agent.postgres.process;

import org.jspecify.annotations.NullMarked;
