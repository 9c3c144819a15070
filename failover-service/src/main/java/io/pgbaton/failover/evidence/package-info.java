/// Accumulates the agents' reports into the known state of each cluster. The code is pure: the time is passed in
/// with each report.
@NullMarked
package io.pgbaton.failover.evidence;

import org.jspecify.annotations.NullMarked;
