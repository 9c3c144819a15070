/// The agent's role in a failover or switchover: fencing a primary, responding to elections and promoting a
/// standby.
@NullMarked
package io.pgbaton.agent.failover;

import org.jspecify.annotations.NullMarked;
