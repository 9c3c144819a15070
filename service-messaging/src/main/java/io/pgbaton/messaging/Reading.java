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
/// @see BusConnector
final class Reading {

    private static final long EVERY_NANOS = Duration.ofSeconds(2).toNanos();
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final long NONE = -1;

    private final String channel;
    private final ChannelWatch watch;
    /// An event loop. From there the connector closes its client without waiting for the polling thread, which may
    /// be the caller.
    private final Executor loop;
    /// The number of batches passed to the connector, and the number that the handler has acknowledged.
    private final AtomicLong polled = new AtomicLong();
    private final AtomicLong taken = new AtomicLong();

    private final AtomicReference<@Nullable MultiEmitter<? super Message<?>>> end = new AtomicReference<>();
    private final AtomicBoolean looking = new AtomicBoolean();

    private long askedNanos = System.nanoTime() - EVERY_NANOS;
    private Map<TopicPartition, Long> ends = Map.of();
    /// The number of batches that must be acknowledged to reach the fetched end offsets.
    private long wanted = NONE;

    Reading(String channel, ChannelWatch watch, Executor loop) {
        this.channel = channel;
        this.watch = watch;
        this.loop = loop;
    }

    AtomicLong polled() {
        return polled;
    }

    void endBy(MultiEmitter<? super Message<?>> emitter) {
        end.set(emitter);
    }

    /// Ends the session. Only the first call has an effect.
    void end(Throwable why) {
        MultiEmitter<? super Message<?>> emitter = end.getAndSet(null);
        if (emitter != null) {
            loop.execute(() -> emitter.fail(why));
        }
    }

    void ended() {
        end.set(null);
    }

    /// Runs a progress check between two polls, unless one is still pending.
    void look(KafkaConsumer<byte[], byte[]> consumer, Consumer<org.apache.kafka.clients.consumer.Consumer<?, ?>> more) {
        if (end.get() == null || !looking.compareAndSet(false, true)) {
            return;
        }
        consumer.runOnPollingThread(client -> {
                    if (end.get() != null) {
                        look(client, more);
                    }
                })
                .subscribe()
                .with(_ -> looking.set(false), this::end);
    }

    /// Unwraps a batch for the handler. If the handler fails, the batch and all later ones are read again.
    Message<?> handOut(Message<?> batch) {
        ConsumerRecords<?, ?> records = batch.getMetadata(IncomingKafkaRecordBatchMetadata.class)
                .orElseThrow()
                .getRecords();
        return Message.of(Bundle.untie(records), Metadata.empty(), this::acknowledge, this::refuse);
    }

    private CompletionStage<Void> acknowledge() {
        taken.incrementAndGet();
        return CompletableFuture.completedStage(null);
    }

    private CompletionStage<Void> refuse(Throwable why) {
        end(why);
        return CompletableFuture.completedStage(null);
    }

    private void look(
            org.apache.kafka.clients.consumer.Consumer<?, ?> consumer,
            Consumer<org.apache.kafka.clients.consumer.Consumer<?, ?>> more) {
        try {
            more.accept(consumer);
            lookFurther(consumer);
        } catch (TimeoutException _) {
            // a partition has no leader, so progress is unknown until the next check
        }
    }

    private void lookFurther(org.apache.kafka.clients.consumer.Consumer<?, ?> consumer) {
        if (!ends.isEmpty()
                && ends.entrySet().stream().allMatch(log -> isBeyond(consumer, log.getKey(), log.getValue()))) {
            ends = Map.of();
            wanted = polled.get();
        }
        if (wanted != NONE && taken.get() >= wanted) {
            wanted = NONE;
            watch.tookAll(channel, Duration.ofNanos(System.nanoTime() - askedNanos));
        }
        if (ends.isEmpty() && wanted == NONE && System.nanoTime() - askedNanos >= EVERY_NANOS) {
            askedNanos = System.nanoTime();
            ends = consumer.endOffsets(consumer.assignment(), PATIENCE);
        }
    }

    /// A partition that was reassigned to another group member counts as reached.
    private static boolean isBeyond(
            org.apache.kafka.clients.consumer.Consumer<?, ?> consumer, TopicPartition log, long end) {
        return !consumer.assignment().contains(log) || consumer.position(log, PATIENCE) >= end;
    }
}
