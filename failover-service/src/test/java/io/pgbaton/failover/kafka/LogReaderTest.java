package io.pgbaton.failover.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.kafka.KafkaEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class LogReaderTest {

    private static final List<TopicPartition> HEARTBEATS =
            List.of(LogReader.heartbeatsOf(0), LogReader.heartbeatsOf(1));

    @Test
    void lookupFailsInBackgroundOnStalledBrokerAndRetrySucceeds(@TempDir Path directory)
            throws ExecutionException, InterruptedException {
        try (KafkaBroker broker = KafkaBroker.startIn(directory.resolve("broker"))) {
            KafkaSettings settings = new KafkaSettings(KafkaEndpoint.plain(broker.bootstrapServers()), 2);
            TopicWatch topics = new TopicWatch(settings, Duration.ofSeconds(2));
            try (Admin admin = Admin.create(settings.admin())) {
                topics.keep(new TopicSetup(admin, settings).ensure(2));
            }
            try (LogReader reader = new LogReader(settings, 2, topics)) {
                reader.open(System.currentTimeMillis());
                broker.pause();
                CompletableFuture<OffsetLookup.Offsets> stalled =
                        reader.offsets().since(HEARTBEATS, Instant.EPOCH);
                assertThatThrownBy(stalled::join).hasCauseInstanceOf(TimeoutException.class);

                // the decision thread calls these, and an exception would restart its run
                TopicPartition decisions = new TopicPartition(Topic.DECISIONS.topicName(), 0);
                reader.readAgain(Set.of(decisions));
                assertThat(reader.positionOf(decisions)).isEqualTo(-1);
                assertThatCode(() -> reader.poll(Duration.ofMillis(200))).doesNotThrowAnyException();
                broker.resume();

                await().atMost(Duration.ofSeconds(60))
                        .ignoreException(CompletionException.class)
                        .untilAsserted(() -> reader.add(reader.offsets()
                                .since(HEARTBEATS, Instant.EPOCH)
                                .join()
                                .starts()));
                assertThat(reader.positionOf(HEARTBEATS.getFirst())).isZero();
            }
        }
    }
}
