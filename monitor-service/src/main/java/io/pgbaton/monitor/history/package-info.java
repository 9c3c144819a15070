/// Stores heartbeats and events in PostgreSQL in bulk, queries them, catches up after outages and enforces
/// retention.
@NullMarked
package io.pgbaton.monitor.history;

import org.jspecify.annotations.NullMarked;
