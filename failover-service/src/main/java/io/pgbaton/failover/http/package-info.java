/// The Quarkus application: configuration, lifecycle, health checks, metrics and the HTTP API. On the instance that
/// has the fleet's CA, the API also enrolls nodes and renews credentials.
@NullMarked
package io.pgbaton.failover.http;

import org.jspecify.annotations.NullMarked;
