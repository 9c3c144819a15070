/// Reads and extends the local WAL, and compares it with the WAL of other servers.
@NullMarked
package io.pgbaton.agent.postgres.wal;

import org.jspecify.annotations.NullMarked;
