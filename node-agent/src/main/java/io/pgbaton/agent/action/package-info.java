/// The context in which moves run, and the routine upkeep of the server, its replication slots and PgBouncer.
@NullMarked
package io.pgbaton.agent.action;

import org.jspecify.annotations.NullMarked;
