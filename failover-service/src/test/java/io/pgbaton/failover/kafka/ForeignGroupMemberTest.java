package io.pgbaton.failover.kafka;

import static io.pgbaton.failover.kafka.KafkaProbe.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.Topic;
import io.pgbaton.failover.instance.FailoverThread;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// H6: any client that joins the failover services' consumer group receives partitions, whose clusters then have no
/// owner.
@RealKafka
@Tag("failover")
class ForeignGroupMemberTest {

    private static final Duration SESSION = Duration.ofSeconds(6);

    private final KafkaSettings settings;

    ForeignGroupMemberTest(KafkaBroker broker) {
        this.settings = InstanceMain.settings(broker, 4);
    }

    private FailoverThread newService() {
        FailoverThread service = InstanceMain.service(settings);
        service.start();
        return service;
    }

    @Test
    void reportsPartitionsAssignedToForeignMember() {
        FailoverThread first = newService();
        until(first::isReady);
        FailoverThread second = newService();
        until(() -> first.isReady()
                && second.isReady()
                && second.ownership().deciding().size() == 2);
        try {
            try (KafkaConsumer<byte[], byte[]> foreign = new KafkaConsumer<>(settings.member(SESSION, SESSION))) {
                foreign.subscribe(List.of(Topic.HEARTBEATS.topicName()));
                until(() -> {
                    foreign.poll(Duration.ofMillis(100));
                    return !first.isReady() && !second.isReady();
                });
                assertThat(first.kafkaStatus().problems())
                        .anySatisfy(line -> assertThat(line)
                                .contains("No failover service owns partitions [")
                                .contains("which is not a failover service"));
            }
            until(() -> first.isReady() && second.isReady());
            assertThat(first.kafkaStatus().problems()).isEmpty();
        } finally {
            first.close();
            second.close();
        }
    }
}
