package io.pgbaton.notifier.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.notifier.Events;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class EventDecoderTest {

    private static final ClusterEvent EVENT = Events.failover("orders");

    private static JsonCodec.Read<ClusterEvent> read(String json, Instant logged) {
        return EventDecoder.read(new ConsumerRecord<>(
                "pgbaton.events",
                0,
                0,
                logged.toEpochMilli(),
                TimestampType.LOG_APPEND_TIME,
                0,
                0,
                "orders".getBytes(StandardCharsets.UTF_8),
                json.getBytes(StandardCharsets.UTF_8),
                new RecordHeaders(),
                Optional.empty()));
    }

    private static String json() {
        return new String(JsonCodec.write(EVENT), StandardCharsets.UTF_8);
    }

    @Test
    void capsEventTimeAtRecordTimestamp() {
        Instant logged = EVENT.at().minus(Duration.ofDays(3));

        assertThat(read(json(), EVENT.at())).isEqualTo(new JsonCodec.Known<>(EVENT));
        assertThat(read(json(), logged)).isEqualTo(new JsonCodec.Known<>(EVENT.datedBy(logged)));
        assertThat(EVENT.datedBy(logged).at()).isEqualTo(logged);
    }

    /// The ID is written to an email header.
    @Test
    void rejectsIdWithLineBreak() {
        assertThat(read(json().replace(EVENT.id(), "x\\r\\nBcc: other@example.com"), EVENT.at()))
                .isInstanceOf(JsonCodec.Malformed.class);
    }
}
