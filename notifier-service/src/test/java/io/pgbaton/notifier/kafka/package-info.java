/// Tests for decoding Kafka records.
@NullMarked
package io.pgbaton.notifier.kafka;

import org.jspecify.annotations.NullMarked;
