/// The result of a decision: a view, commands, events and state updates.
@NullMarked
package io.pgbaton.failover.decide.result;

import org.jspecify.annotations.NullMarked;
