/// The node agent: its entry point, the wiring of its components, and the loop that executes each move.
@NullMarked
package io.pgbaton.agent;

import org.jspecify.annotations.NullMarked;
