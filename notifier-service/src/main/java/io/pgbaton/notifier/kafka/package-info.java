/// Kafka access: consumes events, commits offsets, and writes dead letters, events and requests.
@NullMarked
package io.pgbaton.notifier.kafka;

import org.jspecify.annotations.NullMarked;
