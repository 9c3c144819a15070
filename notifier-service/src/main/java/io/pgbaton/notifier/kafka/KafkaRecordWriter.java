package io.pgbaton.notifier.kafka;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.json.CloudEvents;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.kafka.KafkaErrors;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.receiver.RecordWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/// Writes records to Kafka and waits for the acknowledgment.
public final class KafkaRecordWriter implements RecordWriter, AutoCloseable {

    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(5);

    private final KafkaProducer<byte[], byte[]> producer;

    public KafkaRecordWriter(KafkaConnection kafka) {
        this.producer = kafka.producer();
    }

    @Override
    public AttemptOutcome write(String topic, ClusterEvent event) {
        return trySend(record(topic, event))
                .<AttemptOutcome>map(AttemptOutcome.Failed::because)
                .orElse(new AttemptOutcome.Delivered("written to the topic"));
    }

    @Override
    public AttemptOutcome submit(Request request) {
        byte[] key = request.cluster().name().getBytes(StandardCharsets.UTF_8);
        return trySend(new ProducerRecord<>(Topic.REQUESTS.topicName(), key, JsonCodec.write(request)))
                .<AttemptOutcome>map(AttemptOutcome.Failed::because)
                .orElse(new AttemptOutcome.Delivered("request submitted"));
    }

    /// Encodes an event as a binary-mode CloudEvent, as in the events topic.
    static ProducerRecord<byte[], byte[]> record(String topic, ClusterEvent event) {
        byte[] key = event.cluster().name().getBytes(StandardCharsets.UTF_8);
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, key, JsonCodec.write(event));
        CloudEvents.kafkaHeaders(event)
                .forEach((name, value) -> record.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        return record;
    }

    /// Sends the record and returns the error, or empty on success.
    Optional<String> trySend(ProducerRecord<byte[], byte[]> record) {
        try {
            producer.send(record).get(SEND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        } catch (ExecutionException | TimeoutException | KafkaException e) {
            return Optional.of(KafkaErrors.describe(e));
        }
    }

    @Override
    public void close() {
        producer.close(SEND_TIMEOUT);
    }
}
