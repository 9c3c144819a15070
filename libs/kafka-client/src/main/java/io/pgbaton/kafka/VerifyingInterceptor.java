package io.pgbaton.kafka;

import io.pgbaton.credentials.signing.ClusterFilter;
import io.pgbaton.credentials.signing.RecordSigner;
import io.pgbaton.credentials.signing.RecordVerifier;
import io.pgbaton.credentials.signing.SignedRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes records without a valid signature. The consumer's position still advances past them. Instantiated by the
/// Kafka client.
public final class VerifyingInterceptor implements ConsumerInterceptor<byte[], byte[]> {

    private static final Logger LOG = LoggerFactory.getLogger(VerifyingInterceptor.class);

    /// The consumer setting for an optional [ClusterFilter].
    public static final String FILTER = "pgbaton.filter";

    private @Nullable RecordVerifier verifier;
    private @Nullable ClusterFilter filter;

    /// Removes this interceptor from a consumer's `settings`, and returns it if records are signed. The caller
    /// must then pass each record to [#accepts], in the order of its partition.
    public static Optional<VerifyingInterceptor> detach(Map<String, Object> settings) {
        if (settings.remove(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG) == null) {
            return Optional.empty();
        }
        VerifyingInterceptor interceptor = new VerifyingInterceptor();
        interceptor.configure(settings);
        return Optional.of(interceptor);
    }

    @Override
    public void configure(Map<String, ?> settings) {
        verifier = ClientSettings.recordsOf(settings).verifier();
        filter = (ClusterFilter) settings.get(FILTER);
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> polled) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> verified = new HashMap<>();
        for (TopicPartition partition : polled.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> found = polled.records(partition);
            List<ConsumerRecord<byte[], byte[]>> accepted = new ArrayList<>(found.size());
            for (ConsumerRecord<byte[], byte[]> record : found) {
                if (accepts(record)) {
                    accepted.add(record);
                }
            }
            if (!accepted.isEmpty()) {
                verified.put(partition, accepted);
            }
        }
        return new ConsumerRecords<>(verified, polled.nextOffsets());
    }

    /// Never throws, because the Kafka client would then deliver the whole batch unverified.
    public boolean accepts(ConsumerRecord<byte[], byte[]> record) {
        try {
            RecordVerifier recordVerifier = Objects.requireNonNull(verifier);
            Predicate<SignedRecord> check = record.timestampType() == TimestampType.LOG_APPEND_TIME
                    ? recordVerifier::accepts
                    : recordVerifier::acceptsWithCreateTime;
            return filter == null ? check.test(signed(record)) : filter.accepts(signed(record), check);
        } catch (RuntimeException e) {
            LOG.error("Failed to verify a record on {}; dropping it", record.topic(), e);
            return false;
        }
    }

    /// See [RecordVerifier#markSkippedAsSeen].
    public void markSkippedAsSeen(TopicPartition log) {
        Objects.requireNonNull(verifier).markSkippedAsSeen(log.topic(), log.partition());
    }

    private static SignedRecord signed(ConsumerRecord<byte[], byte[]> record) {
        Header signature = record.headers().lastHeader(RecordSigner.HEADER);
        return new SignedRecord(
                record.topic(),
                record.partition(),
                record.offset(),
                Instant.ofEpochMilli(record.timestamp()),
                record.key(),
                record.value(),
                signature == null ? null : signature.value());
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        // commits need no handling
    }

    @Override
    public void close() {
        // nothing to close
    }
}
