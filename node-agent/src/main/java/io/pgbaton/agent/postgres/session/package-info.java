/// Connections to PostgreSQL: routes to the local server, session settings and the classification of failures.
@NullMarked
package io.pgbaton.agent.postgres.session;

import org.jspecify.annotations.NullMarked;
