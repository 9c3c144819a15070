/// The decisions of each cluster phase, one `While...` class per phase.
@NullMarked
package io.pgbaton.failover.decide.phase;

import org.jspecify.annotations.NullMarked;
