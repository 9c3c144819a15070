/// The node agent: its entry points and the wiring of its components.
@NullMarked
package io.pgbaton.agent;

import org.jspecify.annotations.NullMarked;
