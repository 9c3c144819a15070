/// The server-sent event stream for API clients, with filtering and resumption after a reconnect.
@NullMarked
package io.pgbaton.monitor.api.stream;

import org.jspecify.annotations.NullMarked;
