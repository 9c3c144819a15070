/// Real Kafka brokers, each in a separate JVM, and helpers for their topics.
@NullMarked
package io.pgbaton.fleet.kafka;

import org.jspecify.annotations.NullMarked;
