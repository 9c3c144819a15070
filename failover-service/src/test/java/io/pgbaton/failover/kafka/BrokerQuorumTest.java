package io.pgbaton.failover.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.kafka.BrokerList;
import io.pgbaton.kafka.ClientSettings;
import io.pgbaton.kafka.KafkaEndpoint;
import io.pgbaton.kafka.KeptAdmin;
import io.pgbaton.kafka.Producers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients and partitions recover with any two of three brokers.
@Tag("failover")
class BrokerQuorumTest {

    private static final String TOPIC = "quorum";
    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, 3)
            .mapToObj(index -> new TopicPartition(TOPIC, index))
            .toList();

    private final List<KafkaBroker> brokers = new ArrayList<>();
    private final AtomicReference<String> listed = new AtomicReference<>("");

    @AfterEach
    void stop() {
        brokers.forEach(KafkaBroker::close);
    }

    @Test
    void recoversWithAnyTwoBrokers(@TempDir Path directory) throws ExecutionException, InterruptedException {
        List<BrokerSettings.Address> all = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new BrokerSettings.Address(id, "127.0.0.1", FreePort.next(), FreePort.next()))
                .toList();
        all.forEach(self ->
                brokers.add(new KafkaBroker(new BrokerSettings(directory.resolve("b" + self.id()), self, all))));
        start(brokers);
        // The clients start with the only broker that will not return.
        listed.set(brokers.getLast().bootstrapServers());
        KafkaEndpoint kafka = KafkaEndpoint.plain(listed.get());
        try (KeptAdmin admin = new KeptAdmin(withList(ClientSettings.admin(kafka, "test")));
                KafkaProducer<byte[], byte[]> producer =
                        Producers.create(withList(ClientSettings.producer(kafka, "test")));
                KafkaConsumer<byte[], byte[]> consumer =
                        BrokerList.consumer(withList(ClientSettings.consumer(kafka, "test")))) {
            NewTopic topic =
                    new NewTopic(TOPIC, PARTITIONS.size(), (short) 3).configs(Map.of("min.insync.replicas", "2"));
            eventually(() -> admin.get().createTopics(List.of(topic)).all().get());
            consumer.assign(PARTITIONS);
            exchange(producer, consumer, "first");

            for (KafkaBroker broker : brokers.subList(0, 2)) {
                broker.stop();
                eventually(() -> {
                    consumer.poll(Duration.ofMillis(100));
                    assertThat(consumer.partitionsFor(TOPIC))
                            .noneMatch(partition -> partition.leader().port() == broker.port());
                });
            }
            brokers.getLast().kill();
            listed.set(brokers.stream().map(KafkaBroker::bootstrapServers).collect(Collectors.joining(",")));
            start(brokers.subList(0, 2));
            exchange(producer, consumer, "after the stops");

            brokers.getLast().start();
            eventually(() -> assertThat(admin.get()
                            .describeTopics(List.of(TOPIC))
                            .allTopicNames()
                            .get()
                            .values())
                    .flatMap(TopicDescription::partitions)
                    .allMatch(partition -> partition.isr().size() == 3));
            exchange(producer, consumer, "before the crash");
            brokers.forEach(KafkaBroker::pause);
            brokers.forEach(KafkaBroker::kill);
            start(brokers.subList(0, 2));
            exchange(producer, consumer, "after the crash");

            consumer.seekToBeginning(PARTITIONS);
            awaitInEachPartition(consumer, "before the crash");
        }
    }

    private Map<String, Object> withList(Map<String, Object> settings) {
        settings.put(ClientSettings.BROKERS, new BrokerList(listed::get));
        return settings;
    }

    /// No broker finishes its start without a quorum.
    private static void start(List<KafkaBroker> some) {
        some.stream()
                .map(broker -> CompletableFuture.runAsync(broker::start, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static void exchange(
            KafkaProducer<byte[], byte[]> producer, KafkaConsumer<byte[], byte[]> consumer, String text) {
        for (TopicPartition partition : PARTITIONS) {
            eventually(() -> producer.send(new ProducerRecord<>(
                            TOPIC, partition.partition(), null, text.getBytes(StandardCharsets.UTF_8)))
                    .get());
        }
        awaitInEachPartition(consumer, text);
    }

    private static void awaitInEachPartition(KafkaConsumer<byte[], byte[]> consumer, String text) {
        Set<Integer> found = new HashSet<>();
        eventually(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> {
                if (text.equals(new String(record.value(), StandardCharsets.UTF_8))) {
                    found.add(record.partition());
                }
            });
            assertThat(found).as(text).hasSameSizeAs(PARTITIONS);
        });
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(KafkaProbe.AWAIT_TIMEOUT)
                .pollInSameThread()
                .ignoreExceptions()
                .untilAsserted(assertion);
    }
}
