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

class StartOffsetsTest {

    private static final TopicPartition SHORT = new TopicPartition("decisions", 0);
    private static final TopicPartition LONG = new TopicPartition("decisions", 1);
    private static final TopicPartition IDLE = new TopicPartition("decisions", 2);
    private static final Map<TopicPartition, Long> ENDS = Map.of(SHORT, 107L, LONG, 500_000L, IDLE, 500_000L);
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Map<TopicPartition, Long> requested = new HashMap<>();

    private MockConsumer<byte[], byte[]> consumer() {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest") {
            @Override
            public synchronized Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
                    Map<TopicPartition, Long> times, Duration timeout) {
                requested.putAll(times);
                Map<TopicPartition, OffsetAndTimestamp> found = new HashMap<>();
                times.forEach((partition, time) -> found.put(partition, new OffsetAndTimestamp(99, time)));
                found.remove(IDLE);
                return found;
            }
        };
        consumer.assign(ENDS.keySet());
        consumer.updateBeginningOffsets(Map.of(SHORT, 7L, LONG, 0L, IDLE, 3L));
        consumer.updateEndOffsets(ENDS);
        return consumer;
    }

    @Test
    void readsShortPartitionFullyAndLongOneForTwoDays() {
        assertThat(StartOffsets.ofDecisions(consumer(), ENDS, 100, NOW, TIMEOUT))
                .isEqualTo(Map.of(SHORT, 7L, LONG, 99L, IDLE, 3L));
        assertThat(requested)
                .containsOnlyKeys(LONG, IDLE)
                .containsEntry(LONG, NOW.minus(Duration.ofDays(2)).toEpochMilli());
    }

    @Test
    void startsAtEndIfNothingWasWrittenSince() {
        assertThat(StartOffsets.since(consumer(), ENDS.keySet(), NOW, TIMEOUT))
                .isEqualTo(Map.of(SHORT, 99L, LONG, 99L, IDLE, 500_000L));
    }
}
