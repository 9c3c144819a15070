package io.pgbaton.service;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.credentials.signing.SignatureViolation;
import io.pgbaton.kafka.SignatureViolations;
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
public class SignatureViolationReporter {

    private static final long REPORT_INTERVAL_NANOS = Duration.ofMinutes(10).toNanos();

    private final Optional<SignatureViolations> violations;
    private final AuditTrail audit;
    private final MeterRegistry registry;
    private final Map<ThrottleKey, ThrottledCount> counts = new ConcurrentHashMap<>();

    /// At most one event is published per key and interval.
    private record ThrottleKey(ClusterId cluster, SignatureViolation.Reason reason) {}

    private static final class ThrottledCount {
        private long unreported;
        private long lastReportNanos = System.nanoTime() - REPORT_INTERVAL_NANOS;

        /// Counts a violation. Returns the number since the last report, or zero if the next report is not due.
        synchronized long add() {
            unreported++;
            long now = System.nanoTime();
            if (now - lastReportNanos < REPORT_INTERVAL_NANOS) {
                return 0;
            }
            lastReportNanos = now;
            long all = unreported;
            unreported = 0;
            return all;
        }
    }

    SignatureViolationReporter(ServiceCredentials credentials, AuditTrail audit, MeterRegistry registry) {
        this.violations = credentials.records().map(records -> records.violations());
        this.audit = audit;
        this.registry = registry;
    }

    /// Registers every counter at startup, so that an alert rule sees the first increment.
    void start(@Observes StartupEvent event) {
        violations.ifPresent(records -> {
            for (Topic topic : Topic.values()) {
                for (SignatureViolation.Reason reason : SignatureViolation.Reason.values()) {
                    SignatureViolations.Kind kind = new SignatureViolations.Kind(topic.topicName(), reason);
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
    public void enableEvents(BiPredicate<String, ClusterId> shouldReport) {
        violations.ifPresent(records -> records.addListener(record -> clusterOf(record)
                .filter(cluster -> shouldReport.test(record.topic(), cluster))
                .ifPresent(cluster -> report(record, cluster))));
    }

    private static Optional<ClusterId> clusterOf(SignatureViolation record) {
        try {
            return Optional.of(new ClusterId(record.cluster()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private void report(SignatureViolation record, ClusterId cluster) {
        // a broker that resumes after a stall appends an outdated heartbeat for every cluster
        boolean fleetWide = record.reason() == SignatureViolation.Reason.OUTDATED
                && record.topic().equals(Topic.HEARTBEATS.topicName());
        long count = counts.computeIfAbsent(
                        new ThrottleKey(fleetWide ? ClusterId.FLEET : cluster, record.reason()),
                        _ -> new ThrottledCount())
                .add();
        if (count > 0) {
            String what = count == 1 ? "a record" : count + " records";
            audit.publish(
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
