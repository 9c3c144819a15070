/// State shared by the agent's threads: the decision log as read so far, the lease, and the node's durable state.
@NullMarked
package io.pgbaton.agent.state;

import org.jspecify.annotations.NullMarked;
