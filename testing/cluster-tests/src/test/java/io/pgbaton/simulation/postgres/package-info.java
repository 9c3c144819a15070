/// Simulates the PostgreSQL features that the protocol depends on: WAL with timelines, recovery, slow promotion and
/// clients.
@NullMarked
package io.pgbaton.simulation.postgres;

import org.jspecify.annotations.NullMarked;
