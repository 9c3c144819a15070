package io.pgbaton.kafka;

import io.pgbaton.credentials.record.BusClock;
import io.pgbaton.credentials.record.ReplayWatch;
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

    private final BusAddress bus;
    private final Producer<byte[], byte[]> producer;
    private final ProducerRecord<byte[], byte[]> record;

    private SignedSend(BusAddress bus, Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record) {
        this.bus = bus;
        this.producer = producer;
        this.record = record;
    }

    /// Calls `callback` exactly once, like a producer callback. Throws what [Producer#send] throws.
    public static void send(
            BusAddress bus, Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record, Callback done) {
        new SignedSend(bus, producer, record).send(done, true);
    }

    private void send(Callback done, boolean mayRepeat) {
        Optional<BusClock> clock = bus.records().map(SignedRecords::clock);
        long signed =
                clock.map(own -> own.millis(record.topic(), record.partition())).orElse(0L);
        var _ = producer.send(record, (taken, failure) -> {
            boolean counts = failure != null
                    || clock.isEmpty()
                    || ReplayWatch.isInTime(record.topic(), signed, taken.timestamp());
            if (counts) {
                done.onCompletion(taken, failure);
            } else if (mayRepeat) {
                repeat(done);
            } else {
                done.onCompletion(
                        taken,
                        new TimeoutException("Kafka appended the record " + (taken.timestamp() - signed)
                                + " ms after it was signed, so consumers will reject it"));
            }
        });
    }

    private void repeat(Callback done) {
        try {
            send(done, false);
        } catch (KafkaException | IllegalStateException e) {
            done.onCompletion(null, e);
        }
    }
}
