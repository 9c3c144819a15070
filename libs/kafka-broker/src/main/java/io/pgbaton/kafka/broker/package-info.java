/// The embedded Kafka broker.
@NullMarked
package io.pgbaton.kafka.broker;

import org.jspecify.annotations.NullMarked;
