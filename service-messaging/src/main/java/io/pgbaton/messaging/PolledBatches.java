package io.pgbaton.messaging;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// Counts the batches that a consumer hands to the connector, where they wait until somebody takes them, and ties them
/// up for it ([Bundle]). Made by Kafka's client; the last of its interceptors, after the one that leaves records out.
public final class PolledBatches implements ConsumerInterceptor<byte[], byte[]> {

    /// Where it finds its counter.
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
        return Bundle.tie(polled);
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        // nothing depends on it
    }

    @Override
    public void close() {
        // nothing is open
    }
}
