/// Tests of routine maintenance: settings, replication slots and PgBouncer.
@NullMarked
package io.pgbaton.agent.act.upkeep;

import org.jspecify.annotations.NullMarked;
