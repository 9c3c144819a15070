/// Starts, stops, promotes and configures the local PostgreSQL server.
@NullMarked
package io.pgbaton.agent.postgres;

import org.jspecify.annotations.NullMarked;
