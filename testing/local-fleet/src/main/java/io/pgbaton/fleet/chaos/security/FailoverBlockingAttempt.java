package io.pgbaton.fleet.chaos.security;

import io.pgbaton.contracts.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Tests whether a client can block failover without forging a record, by joining the failover services' consumer
/// group or by leaving a transaction open.
public record FailoverBlockingAttempt(Attacker attacker) {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final String FAILOVER_GROUP = "pgbaton-failover";

    /// Returns a description of each attempt that succeeded.
    public List<String> successes() {
        List<String> successes = new ArrayList<>();
        if (joinsFailoverGroup()) {
            successes.add(attacker.name() + " was assigned partitions of " + Topic.DECISIONS.topicName());
        }
        if (opensTransaction()) {
            successes.add(attacker.name() + " has a transaction open on " + Topic.DECISIONS.topicName());
        }
        return successes;
    }

    private boolean joinsFailoverGroup() {
        Map<String, Object> settings = new HashMap<>(attacker.kafka());
        settings.put("group.id", FAILOVER_GROUP);
        settings.put("default.api.timeout.ms", (int) TIMEOUT.toMillis());
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(Topic.DECISIONS.topicName()));
            consumer.poll(TIMEOUT);
            return !consumer.assignment().isEmpty();
        } catch (KafkaException e) {
            return false;
        }
    }

    private boolean opensTransaction() {
        Map<String, Object> settings = new HashMap<>(attacker.kafka());
        settings.put("transactional.id", FAILOVER_GROUP + "-hostile");
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(Topic.DECISIONS.topicName(), new byte[0]))
                    .get();
            return true;
        } catch (KafkaException | java.util.concurrent.ExecutionException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
