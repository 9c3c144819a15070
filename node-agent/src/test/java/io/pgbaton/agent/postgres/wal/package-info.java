/// Tests of access to the local `pg_wal` and to the WAL of other servers.
@NullMarked
package io.pgbaton.agent.postgres.wal;

import org.jspecify.annotations.NullMarked;
