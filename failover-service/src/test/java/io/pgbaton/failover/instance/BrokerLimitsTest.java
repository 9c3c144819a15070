package io.pgbaton.failover.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KafkaEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerLimitsTest {

    private static final Duration LEASE = Duration.ofSeconds(3);

    @Test
    void hintsForDefaultBrokersDoNotBreakOtherApplications() {
        BrokerLimits defaults = new BrokerLimits(Duration.ofSeconds(6), Duration.ofMinutes(15));
        assertThat(defaults.session(LEASE)).isEqualTo(Duration.ofSeconds(6));
        assertThat(defaults.hints(LEASE)).hasSize(2);
        assertThat(defaults.hints(LEASE).getFirst()).contains("Optional: group.min.session.timeout.ms=3000");
        assertThat(defaults.hints(LEASE).getLast())
                .contains("900000 ms", "Do not lower transaction.max.timeout.ms below 60000 on a shared Kafka")
                .doesNotContain("15000");
    }

    @Test
    void tunedBrokersAllowSessionOfOneLease() {
        BrokerLimits tuned = new BrokerLimits(Duration.ofSeconds(1), Duration.ofSeconds(60));
        assertThat(tuned.session(LEASE)).isEqualTo(LEASE);
        assertThat(tuned.hints(LEASE)).isEmpty();
    }

    @Test
    @Tag("failover")
    void readsLimitsFromBroker(@TempDir Path directory) throws InterruptedException {
        BrokerSettings single = BrokerSettings.single(directory, FreePort.next(), FreePort.next());
        Map<String, String> limits =
                Map.of("group.min.session.timeout.ms", "4000", "transaction.max.timeout.ms", "70000");
        try (KafkaBroker broker = new KafkaBroker(new BrokerSettings(directory, single.self(), single.all(), limits))) {
            broker.start();
            try (Admin admin =
                    Admin.create(ClientSettings.admin(KafkaEndpoint.plain(broker.bootstrapServers()), "limits-test"))) {
                assertThat(BrokerLimits.of(admin))
                        .isEqualTo(new BrokerLimits(Duration.ofSeconds(4), Duration.ofSeconds(70)));
            }
        }
    }
}
