/// Tests of the SQL queries for server status.
@NullMarked
package io.pgbaton.agent.health;

import org.jspecify.annotations.NullMarked;
