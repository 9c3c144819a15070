package io.pgbaton.notifier.delivery;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.notifier.incident.EventPosition;
import java.util.Optional;

/// A Kafka record. `event` is empty if the record is not a valid event; it is then skipped in offset order.
public record ReceivedRecord(EventPosition position, Optional<ClusterEvent> event) {}
