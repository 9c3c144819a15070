/// The agent's state files. They are stored outside the data directory, which pg_rewind and base backups overwrite.
@NullMarked
package io.pgbaton.agent.disk;

import org.jspecify.annotations.NullMarked;
