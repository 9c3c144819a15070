/// Maintains physical and logical replication slots, and retains the WAL that standbys need.
@NullMarked
package io.pgbaton.agent.slots;

import org.jspecify.annotations.NullMarked;
