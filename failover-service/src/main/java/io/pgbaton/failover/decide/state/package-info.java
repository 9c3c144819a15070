/// The inputs and outputs of a decision. The inputs are the current view, the nodes' reports, the state and terms
/// of the lease, the service's memory and the rules. The outputs are a view, commands, events and a memory update.
@NullMarked
package io.pgbaton.failover.decide.state;

import org.jspecify.annotations.NullMarked;
