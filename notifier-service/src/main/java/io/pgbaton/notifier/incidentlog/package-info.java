/// Stores incidents and silences in PostgreSQL, with in-memory state for database outages.
@NullMarked
package io.pgbaton.notifier.incidentlog;

import org.jspecify.annotations.NullMarked;
