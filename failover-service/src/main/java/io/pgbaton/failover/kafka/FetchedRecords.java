package io.pgbaton.failover.kafka;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/// Records that the consumer has returned and that are still to be processed.
final class FetchedRecords {

    private final SequencedMap<TopicPartition, Queue<ConsumerRecord<byte[], byte[]>>> queues = new LinkedHashMap<>();

    void add(TopicPartition log, List<ConsumerRecord<byte[], byte[]>> records) {
        if (!records.isEmpty()) {
            queues.computeIfAbsent(log, _ -> new ArrayDeque<>(records.size())).addAll(records);
        }
    }

    boolean isEmpty() {
        return queues.isEmpty();
    }

    OptionalLong nextOffset(TopicPartition log) {
        Queue<ConsumerRecord<byte[], byte[]>> queue = queues.get(log);
        return queue == null
                ? OptionalLong.empty()
                : OptionalLong.of(queue.element().offset());
    }

    int size(TopicPartition log) {
        Queue<ConsumerRecord<byte[], byte[]>> queue = queues.get(log);
        return queue == null ? 0 : queue.size();
    }

    void discard(TopicPartition log) {
        queues.remove(log);
    }

    /// Passes records to `handler` until none is left or `budget` has elapsed.
    void drain(Duration budget, Consumer<ConsumerRecord<byte[], byte[]>> handler) {
        long until = System.nanoTime() + budget.toNanos();
        while (!queues.isEmpty()) {
            Queue<ConsumerRecord<byte[], byte[]>> queue = queues.firstEntry().getValue();
            ConsumerRecord<byte[], byte[]> record = queue.remove();
            if (queue.isEmpty()) {
                queues.pollFirstEntry();
            }
            handler.accept(record);
            if (System.nanoTime() - until >= 0) {
                return;
            }
        }
    }
}
