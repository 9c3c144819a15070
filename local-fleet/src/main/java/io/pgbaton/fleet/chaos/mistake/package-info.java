/// Scenarios of operator mistakes, which check that the cluster recovers and that events explain the problem.
@NullMarked
package io.pgbaton.fleet.chaos.mistake;

import org.jspecify.annotations.NullMarked;
