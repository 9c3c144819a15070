/// Tests of the real guard process, with stub agents and real PostgreSQL servers.
@NullMarked
package io.pgbaton.agent.guard;

import org.jspecify.annotations.NullMarked;
