package io.pgbaton.failover.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.failover.kafka.KafkaSettings;
import io.pgbaton.failover.kafka.LogReader;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.kafka.KafkaEndpoint;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.junit.jupiter.api.Test;

class OwnerGroupTest {

    private static final Duration SESSION = Duration.ofSeconds(6);
    private static final Duration LEASE = Duration.ofSeconds(3);

    private final KafkaSettings settings = new KafkaSettings(KafkaEndpoint.plain(FreePort.closedAddress()), 2);

    /// The group is never polled, so it opens no connection.
    @Test
    void claimsPartitionsOfExpiredSessionUntilItHasRejoined() {
        try (OwnerGroup group = new OwnerGroup(settings, SESSION, LEASE)) {
            group.onPartitionsLost(List.of(LogReader.heartbeatsOf(1), LogReader.heartbeatsOf(0)));
            assertThat(group.claimed()).containsExactly(0, 1);

            group.onPartitionsAssigned(List.of());
            assertThat(group.claimed()).isEmpty();
        }
    }

    /// The chaos scenario `primary-zone-cut-off` shows the effect with real brokers.
    @Test
    void keepsKafkaDefaultForMetadataAge() {
        assertThat(settings.member(SESSION, LEASE)).doesNotContainKey(ConsumerConfig.METADATA_MAX_AGE_CONFIG);
    }
}
