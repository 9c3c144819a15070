/// Tests of server process handling and of running PostgreSQL programs with a timeout.
@NullMarked
package io.pgbaton.agent.postgres.process;

import org.jspecify.annotations.NullMarked;
