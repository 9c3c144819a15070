/// The context, cancellation and result of a move.
@NullMarked
package io.pgbaton.agent.move;

import org.jspecify.annotations.NullMarked;
