package io.pgbaton.failover.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.failover.kafka.KafkaSettings;
import io.pgbaton.failover.kafka.LogReader;
import io.pgbaton.kafka.KafkaEndpoint;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnerGroupTest {

    /// The group is never polled, so it opens no connection.
    @Test
    void claimsPartitionsOfExpiredSessionUntilItHasRejoined() {
        KafkaSettings settings = new KafkaSettings(KafkaEndpoint.plain("127.0.0.1:1"), 2);
        try (OwnerGroup group = new OwnerGroup(settings, Duration.ofSeconds(6), Duration.ofSeconds(3))) {
            group.onPartitionsLost(List.of(LogReader.heartbeatsOf(1), LogReader.heartbeatsOf(0)));
            assertThat(group.claimed()).containsExactly(0, 1);

            group.onPartitionsAssigned(List.of());
            assertThat(group.claimed()).isEmpty();
        }
    }
}
