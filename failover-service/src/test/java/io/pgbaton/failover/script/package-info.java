/// Scripted agents that produce the records of real agents without a PostgreSQL server.
@NullMarked
package io.pgbaton.failover.script;

import org.jspecify.annotations.NullMarked;
