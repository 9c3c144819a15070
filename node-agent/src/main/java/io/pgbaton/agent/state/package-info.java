/// The agent's state: the lease, the node's promises and the decision log as read so far, in memory and in the
/// state directory. That directory is outside the data directory, which pg_rewind and base backups overwrite.
@NullMarked
package io.pgbaton.agent.state;

import org.jspecify.annotations.NullMarked;
