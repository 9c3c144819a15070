package io.pgbaton.failover.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.topics.TopicSurvey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two brokers that reject an explicit placement for the dead-letter topic.
@Tag("failover")
public class TopicCreationTest {

    private static final int PARTITIONS = 4;

    private final List<KafkaBroker> brokers = new ArrayList<>();

    /// Instantiated by the brokers.
    public static final class PlacementPolicy implements CreateTopicPolicy {
        @Override
        public void validate(RequestMetadata request) {
            if (request.topic().equals(Topic.DEAD_LETTERS.topicName()) && request.replicasAssignments() != null) {
                throw new PolicyViolationException("Explicit replica assignments are not allowed");
            }
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    @AfterEach
    void stop() {
        brokers.forEach(KafkaBroker::close);
    }

    @Test
    void topicsShareTheBrokersOfTheDecisionLogIfKafkaAllowsIt(@TempDir Path directory) throws InterruptedException {
        List<BrokerSettings.Address> all = IntStream.rangeClosed(1, 2)
                .mapToObj(id -> new BrokerSettings.Address(id, "127.0.0.1", FreePort.next(), FreePort.next()))
                .toList();
        Map<String, String> policy = Map.of("create.topic.policy.class.name", PlacementPolicy.class.getName());
        all.forEach(self -> brokers.add(
                new KafkaBroker(new BrokerSettings(directory.resolve("b" + self.id()), self, all, policy))));
        // the controller quorum needs both brokers, so neither start returns without the other
        Thread second = Thread.ofPlatform().start(brokers.getLast()::start);
        brokers.getFirst().start();
        second.join();
        KafkaSettings settings = InstanceMain.settings(brokers.getFirst(), PARTITIONS);

        try (Admin admin = Admin.create(settings.admin())) {
            TopicSurvey created = await().atMost(KafkaProbe.AWAIT_TIMEOUT)
                    .ignoreExceptions()
                    .until(
                            () -> new TopicSetup(admin, settings).ensure(PARTITIONS),
                            survey -> survey.missing().isEmpty());

            Map<Integer, List<Integer>> decisions = created.placementOf(Topic.DECISIONS);
            assertThat(decisions.values()).hasSize(PARTITIONS).contains(List.of(1, 2), List.of(2, 1));
            assertThat(EnumSet.complementOf(EnumSet.of(Topic.DEAD_LETTERS)))
                    .allSatisfy(topic -> assertThat(created.placementOf(topic)).isEqualTo(decisions));
            assertThat(created.replicasOf(Topic.DEAD_LETTERS)).isEqualTo(2);
        }
    }
}
