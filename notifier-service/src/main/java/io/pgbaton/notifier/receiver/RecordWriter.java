package io.pgbaton.notifier.receiver;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.notifier.delivery.AttemptOutcome;

/// Writes records to Kafka.
public interface RecordWriter {

    /// Writes an event to a topic in the format of the events topic: a binary-mode CloudEvent keyed by cluster.
    AttemptOutcome write(String topic, ClusterEvent event);

    /// Submits an operator request to the failover service.
    default AttemptOutcome submit(Request request) {
        return new AttemptOutcome.Refused("this writer does not support operator requests");
    }
}
