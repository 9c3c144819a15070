/// The decision logic for one cluster, with one `While...` class per phase, and the what-if analysis. The code is
/// pure: it uses no clock, I/O or randomness, so the same state and time give the same decision. Start at
/// `FailoverPolicy`. Each subpackage depends only on those after it: request, election, membership, candidate,
/// state.
@NullMarked
package io.pgbaton.failover.decide;

import org.jspecify.annotations.NullMarked;
