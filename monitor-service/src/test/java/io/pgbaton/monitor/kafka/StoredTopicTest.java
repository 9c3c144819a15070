package io.pgbaton.monitor.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.monitor.history.table.StoredOffsets.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Records are decoded lazily while their rows are written. Rows and offsets are committed atomically.
class StoredTopicTest {

    private static final String TOPIC = "heartbeats";
    private static final int PARTITIONS = 3;
    private static final int RECORDS = 10;

    private final Map<Integer, Long> positions = new HashMap<>();
    private final List<String> stored = new ArrayList<>();
    private final AtomicInteger read = new AtomicInteger();

    @Test
    void decodesEachRecordLazilyAndOnce() throws InterruptedException {
        topic((rows, span) -> {
                    assertThat(rows.iterator().next()).isEqualTo("0/0");
                    assertThat(read).hasValue(1);
                    assertThat(rows.subList(1, 3)).containsExactly("0/1", "0/2");
                    return commit(rows, span);
                })
                .process(batch());

        assertThat(read).hasValue(PARTITIONS * RECORDS);
        assertThat(stored).hasSize(PARTITIONS * RECORDS).isSorted();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void storesRecordsOnceWhenAnotherMonitorStartedPartition(int partition) throws InterruptedException {
        topic((rows, span) -> {
                    if (positions.isEmpty()) {
                        commit(List.of(partition + "/0"), new Span(TOPIC, Map.of(partition, new Span.Step(-1, 1))));
                    }
                    return commit(rows, span);
                })
                .process(batch());

        assertThat(stored).hasSize(PARTITIONS * RECORDS).doesNotHaveDuplicates();
        assertThat(positions.values()).hasSize(PARTITIONS).containsOnly((long) RECORDS);
    }

    private StoredTopic<String> topic(StoredTopic.Store<String> store) {
        return new StoredTopic<>(
                _ -> Map.copyOf(positions),
                entry -> {
                    read.incrementAndGet();
                    return Optional.of(entry.partition() + "/" + entry.offset());
                },
                store);
    }

    private boolean commit(List<String> rows, Span span) {
        if (span.steps().entrySet().stream()
                .anyMatch(step -> step.getValue().from() != positions.getOrDefault(step.getKey(), -1L))) {
            return false;
        }
        stored.addAll(rows);
        span.steps().forEach((partition, step) -> positions.put(partition, step.to()));
        return true;
    }

    private static ConsumerRecords<byte[], byte[]> batch() {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> records = new LinkedHashMap<>();
        IntStream.range(0, PARTITIONS)
                .forEach(partition -> records.put(
                        new TopicPartition(TOPIC, partition),
                        IntStream.range(0, RECORDS)
                                .mapToObj(at -> new ConsumerRecord<>(TOPIC, partition, at, new byte[0], new byte[0]))
                                .toList()));
        return new ConsumerRecords<>(records, Map.of());
    }
}
