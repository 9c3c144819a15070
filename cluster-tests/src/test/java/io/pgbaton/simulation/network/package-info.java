/// Simulates reachability, latency and message loss.
@NullMarked
package io.pgbaton.simulation.network;

import org.jspecify.annotations.NullMarked;
