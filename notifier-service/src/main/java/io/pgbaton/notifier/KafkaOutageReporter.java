package io.pgbaton.notifier;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.kafka.KafkaAvailability;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.dispatch.Outbox;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incidentlog.IncidentTracker;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens and resolves the incident for a Kafka outage. Its events bypass Kafka, and the instances share the
/// incident through the history database.
final class KafkaOutageReporter {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaOutageReporter.class);

    private final KafkaAvailability probe;
    private final IncidentTracker incidents;
    private final BufferedDeliveryLog deliveryLog;
    private final Outbox outbox;

    /// An instance resolves only an outage that it has seen, or one from before its start. Any other is that of
    /// another instance.
    private boolean mayResolve = true;

    KafkaOutageReporter(
            KafkaAvailability probe, IncidentTracker incidents, BufferedDeliveryLog deliveryLog, Outbox outbox) {
        this.probe = probe;
        this.incidents = incidents;
        this.deliveryLog = deliveryLog;
        this.outbox = outbox;
    }

    void check() {
        Optional<String> problem = probe.problem();
        if (problem.isPresent()) {
            mayResolve = true;
            if (!incidents.isOpen(IncidentKey.KAFKA)) {
                report(EventKind.KAFKA_UNREACHABLE, problem.get());
            }
        } else if (mayResolve && probe.isUp()) {
            if (incidents.isOpen(IncidentKey.KAFKA)) {
                report(EventKind.KAFKA_RESTORED, "Kafka is reachable again");
            }
            mayResolve = !deliveryLog.isAvailable();
        }
    }

    private void report(EventKind kind, String details) {
        LOG.warn(details);
        outbox.acceptLocal(new ClusterEvent(
                UUID.randomUUID().toString(),
                Instant.now(),
                ClusterId.FLEET,
                new ClusterEvent.Subject(kind.wireName(), null, Term.NONE, null),
                new ClusterEvent.Outcome(true, kind.severity(), details, Map.of())));
    }
}
