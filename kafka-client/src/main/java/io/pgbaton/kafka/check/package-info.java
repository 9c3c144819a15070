/// Whether Kafka is where a configuration says, and lets this program in.
@NullMarked
package io.pgbaton.kafka.check;

import org.jspecify.annotations.NullMarked;
