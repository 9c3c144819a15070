/// Kafka access: sends heartbeats, claims and events, and reads the decision log.
@NullMarked
package io.pgbaton.agent.kafka;

import org.jspecify.annotations.NullMarked;
