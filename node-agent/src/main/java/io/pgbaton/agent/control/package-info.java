/// The control loop, which executes one move at a time.
@NullMarked
package io.pgbaton.agent.control;

import org.jspecify.annotations.NullMarked;
