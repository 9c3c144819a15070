package io.pgbaton.messaging;

import io.smallrye.mutiny.subscription.MultiEmitter;
import io.smallrye.reactive.messaging.kafka.KafkaConsumer;
import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordBatchMetadata;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/// One run of a channel, from its first record until it fails or stops. Tracks the time up to which all records
/// have been processed. The consumer's position alone does not show this, because polled batches are queued in the
/// connector.
///
/// @see ReconnectingKafkaConnector
final class ChannelSession {

    private static final long END_OFFSET_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();
    private static final Duration OFFSET_TIMEOUT = Duration.ofSeconds(1);
    private static final long NONE = -1;

    private final String channel;
    private final ChannelListener listener;
    /// An event loop. From there the connector closes its client without waiting for the polling thread, which may
    /// be the caller.
    private final Executor loop;
    /// The number of batches passed to the connector, and the number that the handler has acknowledged.
    private final AtomicLong polled = new AtomicLong();
    private final AtomicLong acknowledged = new AtomicLong();

    private final AtomicReference<@Nullable MultiEmitter<? super Message<?>>> end = new AtomicReference<>();
    private final AtomicBoolean checking = new AtomicBoolean();

    private long endOffsetsFetchedNanos = System.nanoTime() - END_OFFSET_INTERVAL_NANOS;
    private Map<TopicPartition, Long> endOffsets = Map.of();
    /// The number of batches that must be acknowledged to reach the fetched end offsets.
    private long targetBatchCount = NONE;

    ChannelSession(String channel, ChannelListener listener, Executor loop) {
        this.channel = channel;
        this.listener = listener;
        this.loop = loop;
    }

    AtomicLong polled() {
        return polled;
    }

    void setFailureEmitter(MultiEmitter<? super Message<?>> emitter) {
        end.set(emitter);
    }

    /// Ends the session. Only the first call has an effect.
    void end(Throwable cause) {
        MultiEmitter<? super Message<?>> emitter = end.getAndSet(null);
        if (emitter != null) {
            loop.execute(() -> emitter.fail(cause));
        }
    }

    void ended() {
        end.set(null);
    }

    /// Runs a progress check between two polls, unless one is still pending.
    void checkProgress(
            KafkaConsumer<byte[], byte[]> consumer,
            Consumer<org.apache.kafka.clients.consumer.Consumer<?, ?>> extraCheck) {
        if (end.get() == null || !checking.compareAndSet(false, true)) {
            return;
        }
        consumer.runOnPollingThread(client -> {
                    if (end.get() != null) {
                        checkProgress(client, extraCheck);
                    }
                })
                .subscribe()
                .with(_ -> checking.set(false), this::end);
    }

    /// Unwraps a batch for the handler. If the handler fails, the batch and all later ones are read again.
    Message<?> toMessage(Message<?> batch) {
        ConsumerRecords<?, ?> records = batch.getMetadata(IncomingKafkaRecordBatchMetadata.class)
                .orElseThrow()
                .getRecords();
        return Message.of(PartitionBatch.unwrap(records), Metadata.empty(), this::acknowledge, this::nack);
    }

    private CompletionStage<Void> acknowledge() {
        acknowledged.incrementAndGet();
        return CompletableFuture.completedStage(null);
    }

    private CompletionStage<Void> nack(Throwable cause) {
        end(cause);
        return CompletableFuture.completedStage(null);
    }

    private void checkProgress(
            org.apache.kafka.clients.consumer.Consumer<?, ?> consumer,
            Consumer<org.apache.kafka.clients.consumer.Consumer<?, ?>> extraCheck) {
        try {
            extraCheck.accept(consumer);
            updateProgress(consumer);
        } catch (TimeoutException _) {
            // a partition has no leader, so progress is unknown until the next check
        }
    }

    private void updateProgress(org.apache.kafka.clients.consumer.Consumer<?, ?> consumer) {
        if (!endOffsets.isEmpty()
                && endOffsets.entrySet().stream()
                        .allMatch(partition -> hasReached(consumer, partition.getKey(), partition.getValue()))) {
            endOffsets = Map.of();
            targetBatchCount = polled.get();
        }
        if (targetBatchCount != NONE && acknowledged.get() >= targetBatchCount) {
            targetBatchCount = NONE;
            listener.onCaughtUp(channel, Duration.ofNanos(System.nanoTime() - endOffsetsFetchedNanos));
        }
        if (endOffsets.isEmpty()
                && targetBatchCount == NONE
                && System.nanoTime() - endOffsetsFetchedNanos >= END_OFFSET_INTERVAL_NANOS) {
            endOffsetsFetchedNanos = System.nanoTime();
            endOffsets = consumer.endOffsets(consumer.assignment(), OFFSET_TIMEOUT);
        }
    }

    /// A partition that was reassigned to another group member counts as reached.
    private static boolean hasReached(
            org.apache.kafka.clients.consumer.Consumer<?, ?> consumer, TopicPartition partition, long end) {
        return !consumer.assignment().contains(partition) || consumer.position(partition, OFFSET_TIMEOUT) >= end;
    }
}
