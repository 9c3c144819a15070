/// Tests of routine maintenance: settings, replication slots and PgBouncer.
@NullMarked
package io.pgbaton.agent.action;

import org.jspecify.annotations.NullMarked;
