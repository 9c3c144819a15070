/// The simulated agent and witness, which wrap the production logic, and their disk.
@NullMarked
package io.pgbaton.simulation.node;

import org.jspecify.annotations.NullMarked;
