package io.pgbaton.agent.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.ClusterPolicy;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.contracts.report.ViewOffer;
import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.TestDirectories;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// A running agent detects that the decision log has lost its view, and offers the stored one (rule O6).
@Tag("agent")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LostLogTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int PARTITIONS = 4;

    private final Path directory = TestDirectories.temporary("lost-log");
    private final KafkaBroker broker = KafkaBroker.startIn(directory);

    @BeforeEach
    void startBrokerIfDown() {
        broker.start();
    }

    @AfterAll
    void removeBroker() {
        broker.close();
    }

    @Test
    void standalonePrimaryOffersViewWhenDecisionLogHasExpired() throws ExecutionException, InterruptedException {
        try (TestCluster cluster = new TestCluster(broker);
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            cluster.policy = ClusterPolicy.NONE.with(new ClusterPolicy.Lease(30_000, List.of(), true, 0));
            TestNode primary = cluster.primary(1, "lease = 12s");

            admin.deleteRecords(IntStream.range(0, PARTITIONS)
                            .boxed()
                            .collect(Collectors.toMap(
                                    partition -> new TopicPartition(Topic.DECISIONS.topicName(), partition),
                                    _ -> RecordsToDelete.beforeOffset(-1))))
                    .all()
                    .get();

            await().atMost(TIMEOUT).until(() -> !cluster.offers().isEmpty());
            ViewOffer offer = cluster.offers().getFirst();
            assertThat(offer.leaseHeld()).isTrue();
            assertThat(offer.view()).contains("\"standalone\":true");
            assertThat(primary.log()).doesNotContain("Fencing this node up to term 1");
        }
    }

    @Test
    void detectsNewDecisionLogThatIsLongerThanOldOne() {
        try (TestCluster cluster = new TestCluster(broker)) {
            TestNode primary = cluster.primary(1, "lease = 12s");
            primary.awaitLogged("Topic pgbaton.decisions has ID");
            broker.kill();
            TestDirectories.delete(directory);
            primary.awaitLogged("Failed to send heartbeats");

            // the new log is filled on another port, where the agent cannot see it
            KafkaBroker hidden = new KafkaBroker(BrokerSettings.single(directory, FreePort.next(), FreePort.next()));
            hidden.start();
            try {
                KafkaTopics.createAll(hidden, PARTITIONS);
                try (TestKafkaClient kafka = new TestKafkaClient(hidden.bootstrapServers(), cluster.id)) {
                    IntStream.range(0, 50)
                            .forEach(_ -> kafka.send(
                                    Topic.DECISIONS, new Decision.Freeze(cluster.id, 99, new Term(9), false)));
                }
            } finally {
                hidden.stop();
            }
            broker.start();

            primary.awaitLogged("Offering the stored view");
        }
    }
}
