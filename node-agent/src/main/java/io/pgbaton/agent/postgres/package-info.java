/// Controls the local PostgreSQL server: its processes, data directory, settings and connections.
@NullMarked
package io.pgbaton.agent.postgres;

import org.jspecify.annotations.NullMarked;
