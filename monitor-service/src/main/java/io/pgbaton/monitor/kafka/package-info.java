/// Consumes and decodes Kafka records for the in-memory fleet state and the history database.
@NullMarked
package io.pgbaton.monitor.kafka;

import org.jspecify.annotations.NullMarked;
