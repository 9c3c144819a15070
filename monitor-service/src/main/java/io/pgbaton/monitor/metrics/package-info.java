/// Prometheus metrics for the fleet.
@NullMarked
package io.pgbaton.monitor.metrics;

import org.jspecify.annotations.NullMarked;
