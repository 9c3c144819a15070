package io.pgbaton.kafka;

import io.pgbaton.credentials.signing.KafkaClock;
import io.pgbaton.credentials.signing.RecordSigner;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/// Signs every outgoing record. Instantiated by the Kafka client.
public final class SigningInterceptor implements ProducerInterceptor<byte[], byte[]> {

    private @Nullable RecordSigner signer;
    private @Nullable KafkaClock clock;

    @Override
    public void configure(Map<String, ?> settings) {
        RecordSigning records = ClientSettings.recordsOf(settings);
        signer = records.signer();
        clock = records.clock();
    }

    /// Replaces any existing signature, because a record can be sent more than once.
    @Override
    public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
        byte[] signature =
                Objects.requireNonNull(signer).sign(record.topic(), record.partition(), record.key(), record.value());
        RecordHeaders headers = new RecordHeaders(record.headers());
        headers.remove(RecordSigner.HEADER);
        headers.add(RecordSigner.HEADER, signature);
        return new ProducerRecord<>(
                record.topic(), record.partition(), record.timestamp(), record.key(), record.value(), headers);
    }

    @Override
    public void onAcknowledgement(@Nullable RecordMetadata metadata, @Nullable Exception failure) {
        if (failure == null && metadata != null && metadata.hasTimestamp()) {
            Objects.requireNonNull(clock).onAcknowledged(metadata.topic(), metadata.partition(), metadata.timestamp());
        }
    }

    @Override
    public void close() {
        // nothing to close
    }
}
