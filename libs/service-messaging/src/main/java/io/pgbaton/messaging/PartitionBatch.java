package io.pgbaton.messaging;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/// Wraps the polled records of one partition as a single record. The connector allocates several objects per record
/// on the event loops that also serve HTTP, so ten thousand records at a time would stall them.
final class PartitionBatch extends ConsumerRecord<byte[], byte[]> {

    private static final byte[] EMPTY = {};

    private final List<ConsumerRecord<byte[], byte[]>> records;

    private PartitionBatch(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        super(partition.topic(), partition.partition(), records.getLast().offset(), EMPTY, EMPTY);
        this.records = records;
    }

    static ConsumerRecords<byte[], byte[]> wrap(ConsumerRecords<byte[], byte[]> polled) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> bundles = new HashMap<>();
        polled.partitions()
                .forEach(partition ->
                        bundles.put(partition, List.of(new PartitionBatch(partition, polled.records(partition)))));
        return new ConsumerRecords<>(bundles, polled.nextOffsets());
    }

    /// Returns the polled records, excluding partitions that have been revoked since the poll.
    static ConsumerRecords<byte[], byte[]> unwrap(ConsumerRecords<?, ?> bundles) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> polled = new HashMap<>();
        for (TopicPartition partition : bundles.partitions()) {
            for (ConsumerRecord<?, ?> record : bundles.records(partition)) {
                if (record instanceof PartitionBatch bundle) {
                    polled.put(partition, bundle.records);
                }
            }
        }
        return new ConsumerRecords<>(polled, Map.of());
    }
}
