package io.pgbaton.monitor.kafka;

import io.pgbaton.kafka.TopicInspector;
import io.pgbaton.messaging.TopicReplacedException;
import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.history.table.StoredOffsets.Span;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Stores a topic that may be replaced. Each topic ID gets its own [StoredTopic] and its own offsets, so a batch
/// that is still waiting for the database never moves the offsets of a newer log.
final class StoredLog<T> {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final String topic;
    private final History history;
    private final TopicInspector topics;
    private final Function<ConsumerRecord<byte[], byte[]>, Optional<T>> read;
    private final StoredTopic.Store<T> store;
    private volatile @Nullable Log current;

    StoredLog(
            String topic,
            History history,
            TopicInspector topics,
            Function<ConsumerRecord<byte[], byte[]>, Optional<T>> read,
            StoredTopic.Store<T> store) {
        this.topic = topic;
        this.history = history;
        this.topics = topics;
        this.read = read;
        this.store = store;
    }

    /// Positions a consumer that was opened on the topic with this ID.
    void seek(String topicId, Consumer<?, ?> consumer, Collection<TopicPartition> assigned) {
        Log log = current;
        if (log == null || !log.topicId.equals(topicId)) {
            log = new Log(topicId);
            current = log;
        }
        log.stored.seek(consumer, assigned);
    }

    /// Stores rows that the database deduplicates.
    void process(ConsumerRecords<byte[], byte[]> batch) throws InterruptedException {
        Objects.requireNonNull(current).stored.process(batch);
    }

    /// Stores rows that only the offsets deduplicate. A consumer follows a replaced topic silently, so the batch
    /// may already come from the new log. It would then be stored a second time when that log is read from its
    /// beginning.
    void verifyAndProcess(ConsumerRecords<byte[], byte[]> batch) throws InterruptedException {
        Log log = Objects.requireNonNull(current);
        if (!awaitTopicId().equals(log.topicId)) {
            throw new TopicReplacedException(topic);
        }
        log.stored.process(batch);
    }

    private String awaitTopicId() throws InterruptedException {
        while (true) {
            try {
                return topics.describe(topic).id();
            } catch (TimeoutException _) {
                Thread.sleep(RETRY_PAUSE);
            }
        }
    }

    /// The topic under one ID.
    private final class Log {
        private final String topicId;
        private final StoredTopic<T> stored;

        /// Set by [#positions], which [StoredTopic] calls before it stores a row.
        private volatile @Nullable String key;

        Log(String topicId) {
            this.topicId = topicId;
            this.stored = new StoredTopic<>(
                    _ -> positions(),
                    read,
                    (rows, span) -> store.storeAll(rows, new Span(Objects.requireNonNull(key), span.steps())));
        }

        private Map<Integer, Long> positions() throws History.Unavailable {
            String found = history.positionKey(topic, topicId, offsets -> topics.reaches(topic, offsets));
            key = found;
            return history.storedUpTo(found);
        }
    }
}
