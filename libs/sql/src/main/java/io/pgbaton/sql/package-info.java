/// Runs SQL statements with plain JDBC, for the agent and the services.
@NullMarked
package io.pgbaton.sql;

import org.jspecify.annotations.NullMarked;
