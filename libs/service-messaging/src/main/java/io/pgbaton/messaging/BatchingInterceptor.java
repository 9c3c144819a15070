package io.pgbaton.messaging;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// Counts the batches that a consumer passes to the connector, which queues them until they are processed, and
/// wraps each as a [PartitionBatch]. The Kafka client instantiates it as the last interceptor, after the one that drops
/// records.
public final class BatchingInterceptor implements ConsumerInterceptor<byte[], byte[]> {

    /// The consumer setting that holds the counter.
    static final String COUNT = "pgbaton.polled";

    private @Nullable AtomicLong count;

    @Override
    public void configure(Map<String, ?> settings) {
        count = (AtomicLong) settings.get(COUNT);
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> polled) {
        if (polled.isEmpty()) {
            return polled;
        }
        Objects.requireNonNull(count).incrementAndGet();
        return PartitionBatch.wrap(polled);
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        // commits are not tracked
    }

    @Override
    public void close() {
        // nothing to release
    }
}
