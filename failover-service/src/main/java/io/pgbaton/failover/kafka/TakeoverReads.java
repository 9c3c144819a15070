package io.pgbaton.failover.kafka;

import io.pgbaton.kafka.VerifyingInterceptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// Runs a [ReportCompaction] for each partition that is being taken over, and verifies records so that a forged or
/// replayed one gains nothing from it (rule D3).
final class TakeoverReads {

    private final Map<TopicPartition, ReportCompaction> compactions = new HashMap<>();
    private final @Nullable VerifyingInterceptor verifier;
    private final ObjLongConsumer<TopicPartition> rewind;

    /// `verifier` is null if records are not signed. `rewind` reads a partition again from an offset.
    TakeoverReads(@Nullable VerifyingInterceptor verifier, ObjLongConsumer<TopicPartition> rewind) {
        this.verifier = verifier;
        this.rewind = rewind;
    }

    void begin(TopicPartition log, long start, long end) {
        if (verifier != null && start < end) {
            compactions.put(log, new ReportCompaction(start, end));
        }
    }

    void cancel(TopicPartition log) {
        compactions.remove(log);
    }

    boolean isCollecting(TopicPartition log) {
        ReportCompaction compaction = compactions.get(log);
        return compaction != null && compaction.isCollecting();
    }

    /// Returns those of the fetched `records` that can be processed immediately.
    List<ConsumerRecord<byte[], byte[]>> collect(TopicPartition log, List<ConsumerRecord<byte[], byte[]>> records) {
        ReportCompaction compaction = compactions.get(log);
        if (compaction == null || !compaction.isCollecting()) {
            return records;
        }
        records.forEach(compaction::add);
        return List.of();
    }

    /// Queues the records of at most one partition, because the next fetch waits until they have been processed.
    void release(ToLongFunction<TopicPartition> position, FetchedRecords queue) {
        compactions.entrySet().stream()
                .filter(each -> each.getValue().isComplete(position.applyAsLong(each.getKey())))
                .findFirst()
                .ifPresent(each -> queue.add(each.getKey(), each.getValue().finish()));
    }

    /// Verifies a record. Call it for every record, in the order of its partition.
    boolean accepts(ConsumerRecord<byte[], byte[]> record) {
        if (verifier == null) {
            return true;
        }
        boolean valid = verifier.accepts(record);
        TopicPartition log = new TopicPartition(record.topic(), record.partition());
        ReportCompaction compaction = compactions.get(log);
        if (compaction == null) {
            return valid;
        }
        if (!valid && compaction.isReplacement(record.offset())) {
            cancel(log);
            rewind.accept(log, compaction.start());
        } else if (!compaction.hasReplacementAfter(record.offset())) {
            cancel(log);
            verifier.markSkippedAsSeen(log);
        }
        return valid;
    }
}
