/// The live fleet state of the running service. Kafka feeds it, and the web UI, REST API, streams and metrics read
/// it.
@NullMarked
package io.pgbaton.monitor.live;

import org.jspecify.annotations.NullMarked;
