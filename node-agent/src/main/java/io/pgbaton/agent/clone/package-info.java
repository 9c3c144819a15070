/// Clones a data directory with pg_basebackup, pgBackRest or Barman, and installs it with its tablespaces and WAL.
@NullMarked
package io.pgbaton.agent.clone;

import org.jspecify.annotations.NullMarked;
