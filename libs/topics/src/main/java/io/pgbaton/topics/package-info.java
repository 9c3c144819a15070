/// Creates, checks and repairs pgbaton's Kafka topics, for the failover service and for `pgbaton init`.
@NullMarked
package io.pgbaton.topics;

import org.jspecify.annotations.NullMarked;
