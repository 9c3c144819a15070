package io.pgbaton.agent.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.kafka.BrokerSettings;
import io.pgbaton.fleet.kafka.CommittedReader;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.kafka.KafkaEndpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("agent")
class AgentProducerTest {

    private static final String CLUSTER = "orders";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final AtomicInteger sent = new AtomicInteger();
    private final List<Integer> acknowledged = new CopyOnWriteArrayList<>();

    /// Consumers would report a second copy as a replay attack (rule D3).
    @Test
    void lateRequestsStoreNoRecordTwice(@TempDir Path directory) throws IOException {
        BrokerSettings direct = BrokerSettings.single(directory.resolve("kafka"), FreePort.next(), FreePort.next());
        try (DelayingKafkaProxy proxy = new DelayingKafkaProxy(direct.self().port());
                KafkaBroker broker = new KafkaBroker(new BrokerSettings(
                        direct.directory(),
                        direct.self(),
                        direct.all(),
                        Map.of("advertised.listeners", "CLIENT://" + proxy.address())));
                AgentProducer producer = new AgentProducer(KafkaEndpoint.plain(proxy.address()), "delayed")) {
            broker.start();
            KafkaTopics.createAll(broker, 1);
            sendUntil(producer, () -> !acknowledged.isEmpty());

            proxy.delayNextProducer();
            sendUntil(producer, () -> !proxy.isArmed());
            int before = acknowledged.size();
            sendUntil(producer, () -> acknowledged.size() >= before + 3);

            List<Integer> expected = List.copyOf(acknowledged);
            assertThat(stored(broker)).doesNotHaveDuplicates().isSorted().containsAll(expected);
        }
    }

    /// Otherwise a claim that was sent to a lost broker can make Kafka reject the next one as out of sequence.
    @Test
    void requestTimesOutBeforeItsRecordExpires() {
        ProducerConfig config =
                new ProducerConfig(AgentKafkaSettings.producer(KafkaEndpoint.plain("127.0.0.1:9092"), "agent"));

        assertThat(config.getInt(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG))
                .isLessThan(config.getInt(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG));
    }

    /// Sends consecutive numbers at the default heartbeat interval.
    private void sendUntil(AgentProducer producer, BooleanSupplier condition) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500)).until(() -> {
            int number = sent.incrementAndGet();
            var _ = producer.send(new ProducerRecord<>(
                            Topic.HEARTBEATS.topicName(),
                            CLUSTER.getBytes(StandardCharsets.UTF_8),
                            Integer.toString(number).getBytes(StandardCharsets.UTF_8)))
                    .thenRun(() -> acknowledged.add(number));
            return condition.getAsBoolean();
        });
    }

    private static List<Integer> stored(KafkaBroker broker) {
        try (CommittedReader reader = CommittedReader.fromBeginning(
                Map.of("bootstrap.servers", broker.bootstrapServers()), Topic.HEARTBEATS)) {
            return reader.readToEnd(CLUSTER).stream()
                    .map(record -> Integer.valueOf(new String(record.value(), StandardCharsets.UTF_8)))
                    .toList();
        }
    }
}
