package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.failover.run.Journal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;

/// A record to be written to one partition of `topic`.
record OutgoingRecord(Topic topic, ProducerRecord<byte[], byte[]> record) {

    private static OutgoingRecord to(Topic topic, int partition, ClusterId cluster, Object value) {
        byte[] key = cluster.name().getBytes(StandardCharsets.UTF_8);
        return new OutgoingRecord(
                topic, new ProducerRecord<>(topic.topicName(), partition, key, JsonCodec.write(value)));
    }

    static List<OutgoingRecord> decisionsOf(List<Journal.Entry> batch, int partition) {
        return batch.stream()
                .flatMap(entry -> entry.decisions().stream())
                .map(decision -> to(Topic.DECISIONS, partition, decision.cluster(), decision))
                .toList();
    }

    /// Returns the events and view copies, which are not needed to execute the decisions.
    static List<OutgoingRecord> secondaryOf(List<Journal.Entry> batch, int partition) {
        List<OutgoingRecord> secondary = new ArrayList<>();
        for (Journal.Entry entry : batch) {
            for (Decision decision : entry.decisions()) {
                if (decision instanceof Decision.ViewChanged change) {
                    secondary.add(to(Topic.VIEWS, partition, change.cluster(), change.view()));
                }
            }
            entry.events().forEach(event -> secondary.add(event(event, partition)));
        }
        return secondary;
    }

    private static OutgoingRecord event(ClusterEvent event, int partition) {
        OutgoingRecord outgoing = to(Topic.EVENTS, partition, event.cluster(), event);
        CloudEvents.kafkaHeaders(event)
                .forEach(
                        (name, value) -> outgoing.record().headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        return outgoing;
    }

    int partition() {
        return record.partition();
    }
}
