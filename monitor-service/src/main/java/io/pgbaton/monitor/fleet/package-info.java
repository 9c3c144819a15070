/// The in-memory state of the fleet, built from views, heartbeats and events, and the finding thresholds that apply
/// to it. Pure: no clock and no I/O.
@NullMarked
package io.pgbaton.monitor.fleet;

import org.jspecify.annotations.NullMarked;
