/// Finds and restores backups with pgBackRest or Barman.
@NullMarked
package io.pgbaton.agent.restore;

import org.jspecify.annotations.NullMarked;
