/// Tests of the SQL queries for server status.
@NullMarked
package io.pgbaton.agent.postgres.status;

import org.jspecify.annotations.NullMarked;
