package io.pgbaton.notifier;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Reason;
import io.pgbaton.contracts.id.RequestId;
import io.pgbaton.contracts.request.Request;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incident.StableId;
import io.pgbaton.notifier.incidentlog.IncidentTable;
import io.pgbaton.notifier.receiver.AcknowledgementWebhook;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Acknowledges incidents by publishing an event. The instance that owns the cluster's partition applies it, which
/// stops the escalation. For clusters listed in `acknowledge-failovers` it also acknowledges the failover, so that
/// the next one does not have to wait.
public record IncidentAcknowledger(NotifierOperations operations) {

    private static final Logger LOG = LoggerFactory.getLogger(IncidentAcknowledger.class);

    /// The maximum clock skew between this host and external services.
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(30);

    /// The result of a callback.
    public sealed interface Result {}

    public record InvalidSignature() implements Result {}

    /// The IDs of the acknowledged incidents, which may be none.
    public record Acknowledged(List<String> incidents) implements Result {}

    /// Publishing to Kafka failed, so the caller should retry.
    public record TemporaryFailure(String reason) implements Result {}

    /// Handles a callback for receivers of the given type, such as `pagerduty`.
    public Result handleCallback(String kind, AcknowledgementWebhook.Callback call, Instant now)
            throws DeliveryLogException {
        for (NotificationReceiver endpoint :
                operations.subscriptions().get().directory().endpoints().values()) {
            if (endpoint instanceof AcknowledgementWebhook webhook
                    && endpoint.target().kind().equals(kind)) {
                switch (webhook.handle(call, now)) {
                    case AcknowledgementWebhook.InvalidSignature _ -> {
                        // Another receiver's key may match.
                    }
                    case AcknowledgementWebhook.Ignored _ -> {
                        return new Acknowledged(List.of());
                    }
                    case AcknowledgementWebhook.Acknowledged acknowledgement -> {
                        return acknowledge(acknowledgement, endpoint.target());
                    }
                }
            }
        }
        return new InvalidSignature();
    }

    private Result acknowledge(AcknowledgementWebhook.Acknowledged acknowledgement, ReceiverId by)
            throws DeliveryLogException {
        List<String> done = new ArrayList<>();
        for (Incident incident : matchingIncidents(acknowledgement, by)) {
            AttemptOutcome outcome = acknowledge(incident, acknowledgement.by());
            if (outcome instanceof AttemptOutcome.Failed failed) {
                return new TemporaryFailure(failed.reply());
            }
            if (outcome instanceof AttemptOutcome.Delivered) {
                done.add(incident.id());
            }
        }
        return new Acknowledged(done);
    }

    /// Finds the acknowledged incidents by ID or by key, ignoring any that started after the acknowledgment. For a
    /// grouped alert it returns all incidents that the receiver was notified of.
    private List<Incident> matchingIncidents(AcknowledgementWebhook.Acknowledged acknowledgement, ReceiverId by)
            throws DeliveryLogException {
        IncidentTable incidents = operations.incidents();
        if (acknowledgement.incident().equals(IncidentKey.MANY.text())) {
            return incidents.unacknowledgedSentTo(by).stream()
                    .filter(incident -> startedBefore(incident, acknowledgement))
                    .toList();
        }
        Optional<Incident> byId = incidents.find(acknowledgement.incident());
        if (byId.isPresent()) {
            return List.of(byId.get());
        }
        return incidents.latest(acknowledgement.incident().split("/", 2)[0]).stream()
                .filter(incident -> incident.key().text().equals(acknowledgement.incident())
                        && startedBefore(incident, acknowledgement))
                .toList();
    }

    private static boolean startedBefore(Incident incident, AcknowledgementWebhook.Acknowledged acknowledgement) {
        return !incident.timeline().since().isAfter(acknowledgement.at().plus(MAX_CLOCK_SKEW));
    }

    /// Acknowledges an incident. The outcome is `Refused` if it is already acknowledged or resolved.
    public AttemptOutcome acknowledge(Incident incident, String by) {
        boolean acknowledgeFailover = shouldAcknowledgeFailover(incident);
        AttemptOutcome published = incident.status() == Incident.Status.OPEN
                ? publish(incident, by)
                : new AttemptOutcome.Refused(
                        "The incident is already " + incident.status().wireName());
        if (!acknowledgeFailover || published instanceof AttemptOutcome.Failed) {
            return published;
        }
        LOG.info("{} acknowledged the failover of {}", by, incident.key().cluster());
        return operations.transport().clients().records().submit(request(incident, by));
    }

    private AttemptOutcome publish(Incident incident, String by) {
        ClusterEvent event = incident.event(
                EventKind.INCIDENT_ACKNOWLEDGED,
                UUID.randomUUID().toString(),
                Instant.now(),
                by + " acknowledged this incident: "
                        + incident.latest().outcome().details(),
                Map.of("by", by));
        return operations.publish(incident, event);
    }

    /// Whether the cluster opted in, and a failover either completed or is blocked by the minimum failover
    /// interval.
    private boolean shouldAcknowledgeFailover(Incident incident) {
        ClusterEvent latest = incident.latest();
        boolean blockedByInterval =
                latest.knownKind().filter(EventKind.FAILOVER_REFUSED::equals).isPresent()
                        && Reason.FAILED_OVER_LATELY
                                .name()
                                .equals(latest.outcome().data().get("reason"));
        boolean promoted =
                latest.knownKind().filter(EventKind.FAILOVER_PROMOTE::equals).isPresent();
        return (blockedByInterval || promoted)
                && operations.subscriptions().get().acknowledgedFailovers().stream()
                        .anyMatch(glob -> glob.matches(incident.key().cluster().name()));
    }

    /// Builds a request whose ID depends only on the failover, so that repeating it is idempotent.
    private static Request request(Incident incident, String by) {
        return new Request(
                new RequestId(
                        StableId.of("ack_", incident.id(), incident.latest().id())),
                incident.key().cluster(),
                new Request.Asked(by, Instant.now(), false),
                new Request.Acknowledge());
    }
}
