package io.pgbaton.kafka;

import io.pgbaton.credentials.signing.KafkaClock;
import io.pgbaton.credentials.signing.ReplayDetector;
import java.util.Optional;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;

/// Sends a record and reports success only if consumers will accept its timestamp (rule D3). Kafka also
/// acknowledges a record that was signed too long ago, or with a wrong host clock before the first acknowledgement.
/// Such a record is sent once more, with the broker time learned from the first attempt.
public final class SignedSend {

    private final KafkaEndpoint kafka;
    private final Producer<byte[], byte[]> producer;
    private final ProducerRecord<byte[], byte[]> record;

    private SignedSend(KafkaEndpoint kafka, Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record) {
        this.kafka = kafka;
        this.producer = producer;
        this.record = record;
    }

    /// Calls `callback` exactly once, like a producer callback. Throws what [Producer#send] throws.
    public static void send(
            KafkaEndpoint kafka,
            Producer<byte[], byte[]> producer,
            ProducerRecord<byte[], byte[]> record,
            Callback callback) {
        new SignedSend(kafka, producer, record).send(callback, true);
    }

    private void send(Callback callback, boolean mayRetry) {
        Optional<KafkaClock> clock = kafka.records().map(RecordSigning::clock);
        long signed = clock.map(brokerClock -> brokerClock.millis(record.topic(), record.partition()))
                .orElse(0L);
        var _ = producer.send(record, (metadata, failure) -> {
            boolean isFinal = failure != null
                    || clock.isEmpty()
                    || ReplayDetector.isInTime(record.topic(), signed, metadata.timestamp());
            if (isFinal) {
                callback.onCompletion(metadata, failure);
            } else if (mayRetry) {
                retry(callback);
            } else {
                callback.onCompletion(
                        metadata,
                        new TimeoutException("Kafka appended the record " + (metadata.timestamp() - signed)
                                + " ms after it was signed, so consumers will reject it"));
            }
        });
    }

    private void retry(Callback callback) {
        try {
            send(callback, false);
        } catch (KafkaException | IllegalStateException e) {
            callback.onCompletion(null, e);
        }
    }
}
