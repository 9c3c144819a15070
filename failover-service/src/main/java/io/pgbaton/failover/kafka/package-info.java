/// Kafka access with exact control of acknowledgments, offsets and timeouts: client settings, readers, senders and
/// transactions. It also creates, repairs and monitors the topics.
@NullMarked
package io.pgbaton.failover.kafka;

import org.jspecify.annotations.NullMarked;
