/// The failover service's production logic with simulated I/O.
@NullMarked
package io.pgbaton.simulation.service;

import org.jspecify.annotations.NullMarked;
