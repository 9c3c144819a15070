/// The inspection of what a server needs to start again and to serve as the primary (rule P7).
@NullMarked
package io.pgbaton.agent.fitness;

import org.jspecify.annotations.NullMarked;
