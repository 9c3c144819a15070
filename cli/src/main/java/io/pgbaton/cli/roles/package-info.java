/// Creates the agent's PostgreSQL roles with the local `psql`. No other CLI code connects to PostgreSQL.
@NullMarked
package io.pgbaton.cli.roles;

import org.jspecify.annotations.NullMarked;
