package io.pgbaton.service;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.record.RefusedRecord;
import io.pgbaton.kafka.RefusedRecords;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;

/// Reports records that have no valid signature from an authorized sender (rule D3), as metrics and as events of
/// the affected clusters.
@ApplicationScoped
public class SignatureAlarm {

    private static final long QUIET = Duration.ofMinutes(10).toNanos();

    private final Optional<RefusedRecords> refused;
    private final AuditTrail audit;
    private final MeterRegistry registry;
    private final Map<Matter, Count> told = new ConcurrentHashMap<>();

    /// At most one event is published per key and interval.
    private record Matter(ClusterId cluster, RefusedRecord.Reason reason) {}

    private static final class Count {
        private long untold;
        private long said = System.nanoTime() - QUIET;

        /// Counts a violation. Returns the number since the last report, or zero if the next report is not due.
        synchronized long add() {
            untold++;
            long now = System.nanoTime();
            if (now - said < QUIET) {
                return 0;
            }
            said = now;
            long all = untold;
            untold = 0;
            return all;
        }
    }

    SignatureAlarm(ServiceCredentials credentials, AuditTrail audit, MeterRegistry registry) {
        this.refused = credentials.records().map(records -> records.refused());
        this.audit = audit;
        this.registry = registry;
    }

    /// Registers every counter at startup, so that an alert rule sees the first increment.
    void start(@Observes StartupEvent event) {
        refused.ifPresent(records -> {
            for (Topic topic : Topic.values()) {
                for (RefusedRecord.Reason reason : RefusedRecord.Reason.values()) {
                    RefusedRecords.Kind kind = new RefusedRecords.Kind(topic.topicName(), reason);
                    FunctionCounter.builder("pgbaton.signatures.refused", records, each -> each.count(kind))
                            .description("Kafka records without a valid signature from an authorized sender")
                            .tag("topic", topic.topicName())
                            .tag("reason", reason.word())
                            .register(registry);
                }
            }
        });
    }

    /// Starts publishing events for the violations that `shouldReport` accepts, by topic and cluster. It should
    /// accept a violation only if the cluster exists and no other service reports the same record. It is called on
    /// the consumer thread.
    public void tellOf(BiPredicate<String, ClusterId> isOurs) {
        refused.ifPresent(records -> records.tell(record -> clusterOf(record)
                .filter(cluster -> isOurs.test(record.topic(), cluster))
                .ifPresent(cluster -> tell(record, cluster))));
    }

    private static Optional<ClusterId> clusterOf(RefusedRecord record) {
        try {
            return Optional.of(new ClusterId(record.cluster()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private void tell(RefusedRecord record, ClusterId cluster) {
        long count = told.computeIfAbsent(new Matter(cluster, record.reason()), _ -> new Count())
                .add();
        if (count > 0) {
            String what = count == 1 ? "a record" : count + " records";
            audit.tell(
                    EventKind.SIGNATURE_REFUSED,
                    cluster,
                    (record.dropped() ? "Dropped " : "Accepted ") + what + " on " + record.topic()
                    + (record.dropped() ? "" : " that signatures=require would drop") + ": " + record.details(),
                    Map.of(
                            "topic",
                            record.topic(),
                            "reason",
                            record.reason().word(),
                            "count",
                            Long.toString(count),
                            "dropped",
                            Boolean.toString(record.dropped())));
        }
    }
}
