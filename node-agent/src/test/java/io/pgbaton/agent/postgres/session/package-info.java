/// Tests of connections to PostgreSQL: routes to the local server, session settings and failure classification.
@NullMarked
package io.pgbaton.agent.postgres.session;

import org.jspecify.annotations.NullMarked;
