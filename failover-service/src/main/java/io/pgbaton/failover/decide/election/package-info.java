/// Runs an election from its opening to the choice of a new primary, and records the explanation and timings of the
/// decision. No decision depends on the explanations.
@NullMarked
package io.pgbaton.failover.decide.election;

import org.jspecify.annotations.NullMarked;
