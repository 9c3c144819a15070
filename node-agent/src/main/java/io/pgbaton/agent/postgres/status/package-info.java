/// SQL queries for the status of a server.
@NullMarked
package io.pgbaton.agent.postgres.status;

import org.jspecify.annotations.NullMarked;
