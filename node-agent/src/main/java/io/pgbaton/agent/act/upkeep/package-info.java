/// Background maintenance that is independent of moves: settings, replication slots, certificates and PgBouncer.
@NullMarked
package io.pgbaton.agent.act.upkeep;

import org.jspecify.annotations.NullMarked;
