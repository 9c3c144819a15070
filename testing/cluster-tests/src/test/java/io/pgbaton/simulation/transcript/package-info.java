/// Readable transcripts of simulated scenarios: the faults and requests, and the cluster's reaction to them.
@NullMarked
package io.pgbaton.simulation.transcript;

import org.jspecify.annotations.NullMarked;
