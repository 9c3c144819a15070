/// A running instance of the service: its decision thread, the partitions that it owns, and their takeover from
/// another instance.
@NullMarked
package io.pgbaton.failover.instance;

import org.jspecify.annotations.NullMarked;
