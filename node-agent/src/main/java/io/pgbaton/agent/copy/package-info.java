/// Clones another server or a backup into the data directory: `pg_basebackup`, pgBackRest and Barman, and the
/// directory layout of the copy.
@NullMarked
package io.pgbaton.agent.copy;

import org.jspecify.annotations.NullMarked;
