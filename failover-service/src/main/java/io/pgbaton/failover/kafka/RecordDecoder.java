package io.pgbaton.failover.kafka;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.decision.Decision;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.json.Placement;
import io.pgbaton.contracts.report.Report;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.failover.evidence.MonotonicTime;
import io.pgbaton.failover.run.Inbound;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decodes Kafka records. A record that is malformed or in the wrong partition (rule D1) is counted, logged and
/// skipped.
public final class RecordDecoder {

    private static final Logger LOG = LoggerFactory.getLogger(RecordDecoder.class);

    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

    private final AtomicLong total = new AtomicLong();
    private final AtomicLong unknown = new AtomicLong();
    private final AtomicLong malformed = new AtomicLong();
    private final AtomicLong misplaced = new AtomicLong();
    private final Map<String, MonotonicTime> lastLogged = new ConcurrentHashMap<>();

    public Optional<Inbound> read(Topic topic, ConsumerRecord<byte[], byte[]> record, Placement placement) {
        int partition = record.partition();
        total.incrementAndGet();
        return switch (topic) {
            case HEARTBEATS -> read(record, placement, Report.class, report -> new Inbound.ReportIn(partition, report));
            case DECISIONS ->
                read(
                        record,
                        placement,
                        Decision.class,
                        decision ->
                                new Inbound.DecisionIn(partition, decision, Instant.ofEpochMilli(record.timestamp())));
            case REQUESTS ->
                read(record, placement, Request.class, request -> new Inbound.RequestIn(partition, request));
            case EVENTS -> read(record, placement, ClusterEvent.class, Inbound.EventIn::new);
            case VIEWS, DEAD_LETTERS -> Optional.empty();
        };
    }

    private <T> Optional<Inbound> read(
            ConsumerRecord<byte[], byte[]> record, Placement placement, Class<T> type, Function<T, Inbound> inbound) {
        return switch (placement.read(record.key(), record.partition(), record.value(), type)) {
            case JsonCodec.Known<T>(T value) -> Optional.of(inbound.apply(value));
            case JsonCodec.Unknown<T> _ -> {
                unknown.incrementAndGet();
                yield Optional.empty();
            }
            case JsonCodec.Malformed<T>(String why) -> {
                malformed.incrementAndGet();
                logSkipped("malformed", record, why);
                yield Optional.empty();
            }
            case JsonCodec.Misplaced<T>(String why) -> {
                misplaced.incrementAndGet();
                logSkipped("misplaced", record, why);
                yield Optional.empty();
            }
        };
    }

    /// Rate-limited, so that a flood of invalid records does not flood the service's log.
    private void logSkipped(String kind, ConsumerRecord<byte[], byte[]> record, String why) {
        MonotonicTime now = new MonotonicTime(System.nanoTime());
        String key = kind + " " + record.topic() + "/" + record.partition();
        MonotonicTime before = lastLogged.get(key);
        if (before == null || now.since(before).compareTo(LOG_INTERVAL) >= 0) {
            lastLogged.put(key, now);
            LOG.warn(
                    "Skipped a {} record in {} partition {} at offset {}: {}",
                    kind,
                    record.topic(),
                    record.partition(),
                    record.offset(),
                    why);
        }
    }

    public long total() {
        return total.get();
    }

    public long unknown() {
        return unknown.get();
    }

    public long malformed() {
        return malformed.get();
    }

    public long misplaced() {
        return misplaced.get();
    }
}
