/// Phase durations of failovers and switchovers, and their export as OpenTelemetry traces.
@NullMarked
package io.pgbaton.failover.trace;

import org.jspecify.annotations.NullMarked;
