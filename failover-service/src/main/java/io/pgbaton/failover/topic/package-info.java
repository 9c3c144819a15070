/// Kafka client settings, and the creation, repair and monitoring of topics.
@NullMarked
package io.pgbaton.failover.topic;

import org.jspecify.annotations.NullMarked;
