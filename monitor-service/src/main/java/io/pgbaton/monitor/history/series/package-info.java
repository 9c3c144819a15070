/// Time series for charts, downsampled to the requested number of points.
@NullMarked
package io.pgbaton.monitor.history.series;

import org.jspecify.annotations.NullMarked;
