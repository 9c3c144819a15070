/// Checks that the configured Kafka cluster is reachable and accepts this component.
@NullMarked
package io.pgbaton.kafka.check;

import org.jspecify.annotations.NullMarked;
