/// Combines the checks into a cluster's health, status and failover readiness, and decides when findings open and
/// resolve. Pure: no clock and no I/O.
@NullMarked
package io.pgbaton.monitor.diagnose;

import org.jspecify.annotations.NullMarked;
