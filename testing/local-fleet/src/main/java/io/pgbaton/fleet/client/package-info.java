/// Clients that write continuously, directly or through PgBouncer, and the analysis of their acknowledged writes:
/// write gaps, lost rows and split-brain detection.
@NullMarked
package io.pgbaton.fleet.client;

import org.jspecify.annotations.NullMarked;
