package io.pgbaton.messaging;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/// Wraps the polled records of one partition as a single record. The connector allocates several objects per record
/// on the event loops that also serve HTTP, so ten thousand records at a time would stall them.
final class Bundle extends ConsumerRecord<byte[], byte[]> {

    private static final byte[] NOTHING = {};

    private final List<ConsumerRecord<byte[], byte[]>> records;

    private Bundle(TopicPartition log, List<ConsumerRecord<byte[], byte[]>> records) {
        super(log.topic(), log.partition(), records.getLast().offset(), NOTHING, NOTHING);
        this.records = records;
    }

    static ConsumerRecords<byte[], byte[]> tie(ConsumerRecords<byte[], byte[]> polled) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> bundles = new HashMap<>();
        polled.partitions().forEach(log -> bundles.put(log, List.of(new Bundle(log, polled.records(log)))));
        return new ConsumerRecords<>(bundles, polled.nextOffsets());
    }

    /// Returns the polled records, excluding partitions that have been revoked since the poll.
    static ConsumerRecords<byte[], byte[]> untie(ConsumerRecords<?, ?> bundles) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> polled = new HashMap<>();
        for (TopicPartition log : bundles.partitions()) {
            for (ConsumerRecord<?, ?> record : bundles.records(log)) {
                if (record instanceof Bundle bundle) {
                    polled.put(log, bundle.records);
                }
            }
        }
        return new ConsumerRecords<>(polled, Map.of());
    }
}
