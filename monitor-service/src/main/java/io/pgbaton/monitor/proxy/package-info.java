/// Proxies the failover service and the notifier, because the web UI may send requests only to its own origin.
@NullMarked
package io.pgbaton.monitor.proxy;

import org.jspecify.annotations.NullMarked;
