package io.pgbaton.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class LogStartTest {

    private static final TopicPartition SHORT = new TopicPartition("decisions", 0);
    private static final TopicPartition LONG = new TopicPartition("decisions", 1);
    private static final TopicPartition SILENT = new TopicPartition("decisions", 2);
    private static final Map<TopicPartition, Long> ENDS = Map.of(SHORT, 107L, LONG, 500_000L, SILENT, 500_000L);
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Map<TopicPartition, Long> asked = new HashMap<>();

    private MockConsumer<byte[], byte[]> consumer() {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest") {
            @Override
            public synchronized Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
                    Map<TopicPartition, Long> times, Duration patience) {
                asked.putAll(times);
                Map<TopicPartition, OffsetAndTimestamp> found = new HashMap<>();
                times.forEach((log, time) -> found.put(log, new OffsetAndTimestamp(99, time)));
                found.remove(SILENT);
                return found;
            }
        };
        consumer.assign(ENDS.keySet());
        consumer.updateBeginningOffsets(Map.of(SHORT, 7L, LONG, 0L, SILENT, 3L));
        consumer.updateEndOffsets(ENDS);
        return consumer;
    }

    @Test
    void readsShortPartitionFullyAndLongOneForTwoDays() {
        assertThat(LogStart.ofDecisions(consumer(), ENDS, NOW, PATIENCE))
                .isEqualTo(Map.of(SHORT, 7L, LONG, 99L, SILENT, 3L));
        assertThat(asked)
                .containsOnlyKeys(LONG, SILENT)
                .containsEntry(LONG, NOW.minus(Duration.ofDays(2)).toEpochMilli());
    }

    @Test
    void startsAtEndIfNothingWasWrittenSince() {
        assertThat(LogStart.since(consumer(), ENDS.keySet(), NOW, PATIENCE))
                .isEqualTo(Map.of(SHORT, 99L, LONG, 99L, SILENT, 500_000L));
    }
}
