package io.pgbaton.failover.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.fleet.junit.RealKafka;
import io.pgbaton.fleet.kafka.KafkaBroker;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@RealKafka
@ExtendWith(WithoutTopics.class)
@Tag("failover")
class LogReaderTest {

    private static final List<TopicPartition> HEARTBEATS =
            List.of(LogReader.heartbeatsOf(0), LogReader.heartbeatsOf(1));

    @Test
    void lookupFailsInBackgroundOnStalledBrokerAndRetrySucceeds(KafkaBroker broker)
            throws ExecutionException, InterruptedException {
        KafkaSettings settings = InstanceMain.settings(broker, 2);
        try (LogReader reader = reader(settings)) {
            reader.open(System.currentTimeMillis());
            broker.pause();
            CompletableFuture<OffsetLookup.Offsets> stalled = reader.offsets().since(HEARTBEATS, Instant.EPOCH);
            assertThatThrownBy(stalled::join).hasCauseInstanceOf(TimeoutException.class);

            // the decision thread calls these, and an exception would restart its run
            TopicPartition decisions = new TopicPartition(Topic.DECISIONS.topicName(), 0);
            reader.readAgain(Set.of(decisions));
            assertThat(reader.positionOf(decisions)).isEqualTo(-1);
            assertThatCode(() -> reader.poll(Duration.ofMillis(200), true, _ -> {}))
                    .doesNotThrowAnyException();
            broker.resume();

            await().atMost(Duration.ofSeconds(60))
                    .ignoreException(CompletionException.class)
                    .untilAsserted(() -> reader.add(reader.offsets()
                            .since(HEARTBEATS, Instant.EPOCH)
                            .join()
                            .starts()));
            assertThat(reader.positionOf(HEARTBEATS.getFirst())).isZero();
        } finally {
            broker.resume();
        }
    }

    @Test
    void floodOfSlowEventsDelaysNeitherTheCallerNorAHeartbeat(KafkaBroker broker)
            throws ExecutionException, InterruptedException {
        KafkaSettings settings = InstanceMain.settings(broker, 1);
        try (LogReader reader = reader(settings);
                KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", broker.bootstrapServers()),
                        new ByteArraySerializer(),
                        new ByteArraySerializer())) {
            reader.open(System.currentTimeMillis());
            reader.add(Map.of(HEARTBEATS.getFirst(), 0L));
            for (int event = 0; event < 2_000; event++) {
                var _ = producer.send(new ProducerRecord<>(Topic.EVENTS.topicName(), new byte[1]));
            }
            producer.flush();
            List<String> read = new ArrayList<>();

            readUntil(reader, read, () -> !read.isEmpty());
            assertThat(read).hasSizeLessThanOrEqualTo(200);
            assertThat(reader.positionOf(new TopicPartition(Topic.EVENTS.topicName(), 0)))
                    .as("fetched records do not count as read")
                    .isEqualTo(read.size());

            producer.send(new ProducerRecord<>(Topic.HEARTBEATS.topicName(), new byte[1]))
                    .get();
            readUntil(reader, read, () -> read.size() == 2_001);
            assertThat(read.indexOf(Topic.HEARTBEATS.topicName())).isLessThan(2_000);
        }
    }

    @Test
    void takeoverSkipsSupersededHeartbeats(KafkaBroker broker, @TempDir Path directory)
            throws ExecutionException, InterruptedException {
        SignedFleet fleet = new SignedFleet(InstanceMain.settings(broker, 1), directory);
        KafkaSettings settings = fleet.service("s1", "require");
        Map<String, Object> agent =
                fleet.node(new ClusterId("orders"), new NodeId(1)).producer();
        agent.putAll(Map.of("max.block.ms", 60_000, "delivery.timeout.ms", 60_000));
        try (LogReader reader = reader(settings);
                KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(agent)) {
            reader.open(System.currentTimeMillis());
            String heartbeat = "{\"type\":\"heartbeat\",\"cluster\":\"orders\",\"node\":1,\"server\":{\"wal\":{}}}";
            for (int sent = 0; sent < 10; sent++) {
                producer.send(new ProducerRecord<>(
                                Topic.HEARTBEATS.topicName(),
                                "orders".getBytes(StandardCharsets.UTF_8),
                                heartbeat.getBytes(StandardCharsets.UTF_8)))
                        .get();
            }
            List<String> read = new ArrayList<>();

            reader.takeOver(HEARTBEATS.getFirst(), 0, 8);
            readUntil(reader, read, () -> reader.positionOf(HEARTBEATS.getFirst()) == 10);

            assertThat(read).as("the last earlier heartbeat and two live ones").hasSize(3);
        }
    }

    private static LogReader reader(KafkaSettings settings) throws ExecutionException, InterruptedException {
        TopicWatch topics = new TopicWatch(settings, Duration.ofSeconds(2));
        try (Admin admin = Admin.create(settings.admin())) {
            topics.keep(new TopicSetup(admin, settings).ensure(settings.partitions()));
        }
        return new LogReader(settings, settings.partitions(), topics);
    }

    /// Each record takes about as long as a certificate signature.
    private static void readUntil(LogReader reader, List<String> topics, BooleanSupplier done) {
        await().atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    reader.poll(Duration.ofMillis(20), false, record -> {
                        topics.add(record.topic());
                        LockSupport.parkNanos(500_000);
                    });
                    return done.getAsBoolean();
                });
    }
}
