package io.pgbaton.notifier;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.Topic;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.Term;
import io.pgbaton.notifier.config.SubscriptionStore;
import io.pgbaton.notifier.config.Subscriptions;
import io.pgbaton.notifier.config.section.InvalidSubscriptionsException;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.dispatch.Outbox;
import io.pgbaton.notifier.incident.Incident;
import io.pgbaton.notifier.incident.IncidentKey;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incidentlog.IncidentTable;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import io.pgbaton.notifier.receiver.DeliveryTransport;
import io.pgbaton.notifier.receiver.NotificationReceiver;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/// The components and operations that the REST API uses.
public record NotifierOperations(
        SubscriptionStore shared,
        Supplier<Subscriptions> subscriptions,
        DeliveryTransport transport,
        DeliveryLog deliveryLog,
        IncidentTable incidents,
        SilenceTable silences,
        Outbox outbox) {

    private static final String TEST = "notifier_test";

    /// The number of subscriptions and receivers in a valid file.
    public record ValidationResult(int subscriptions, int receivers) {}

    /// Validates `yaml` as a subscriptions file. Errors omit the file name, because the text is the client's.
    public ValidationResult check(String yaml) throws InvalidSubscriptionsException {
        try {
            Subscriptions read = shared.reloader().file().check(yaml);
            return new ValidationResult(
                    read.routing().subscriptions().size(),
                    read.directory().endpoints().size());
        } catch (InvalidSubscriptionsException e) {
            throw new InvalidSubscriptionsException("", e.line(), e.field(), e.problem());
        }
    }

    /// Returns all receivers as `kind:name`.
    public List<String> targets() {
        return subscriptions.get().directory().endpoints().keySet().stream()
                .map(ReceiverId::toString)
                .sorted()
                .toList();
    }

    /// Sends a test notification immediately, bypassing grouping and silences. Returns empty if the receiver does
    /// not exist.
    public Optional<AttemptOutcome> test(String target, String by) throws InterruptedException {
        Optional<ReceiverId> receiverId = endpoint(target).map(NotificationReceiver::target);
        if (receiverId.isEmpty()) {
            return Optional.empty();
        }
        ClusterEvent event = event(
                ClusterId.FLEET,
                TEST,
                new ClusterEvent.Outcome(
                        true, Severity.NOTICE, "test notification sent by " + by + "; no action is needed", Map.of()));
        return Optional.of(
                subscriptions.get().deliver(Delivery.of(Notice.of(event), "a test", receiverId.get()), transport));
    }

    /// Resolves an incident manually. It publishes an event, which the instance that owns the cluster's partition
    /// applies.
    public AttemptOutcome resolve(Incident incident, String by) {
        if (incident.isResolved()) {
            return new AttemptOutcome.Refused("The incident is already resolved");
        }
        ClusterEvent event = incident.event(
                EventKind.INCIDENT_RESOLVED,
                UUID.randomUUID().toString(),
                Instant.now(),
                by + " resolved this incident: " + incident.latest().outcome().details(),
                Map.of("by", by));
        return publish(incident, event);
    }

    /// Publishes an event about an incident. The incident for a Kafka outage is updated directly.
    AttemptOutcome publish(Incident incident, ClusterEvent event) {
        if (incident.key().equals(IncidentKey.KAFKA)) {
            outbox.acceptLocal(event);
            return new AttemptOutcome.Delivered("applied by this notifier");
        }
        return transport.clients().records().write(Topic.EVENTS.topicName(), event);
    }

    /// Renders a receiver's message for an event, with secrets masked. Returns empty if the receiver does not
    /// exist.
    public Optional<NotificationReceiver.Preview> preview(String target, EventKind kind) {
        MessagePreviews previews =
                new MessagePreviews(subscriptions.get(), transport.clock().instant());
        return endpoint(target).map(endpoint -> previews.of(endpoint, kind));
    }

    /// Finds a receiver by name or by `kind:name`.
    private Optional<NotificationReceiver> endpoint(String target) {
        return subscriptions.get().directory().endpoints().values().stream()
                .filter(each -> each.target().toString().equals(target)
                        || each.target().name().equals(target))
                .findFirst();
    }

    private static ClusterEvent event(ClusterId cluster, String kind, ClusterEvent.Outcome outcome) {
        return new ClusterEvent(
                UUID.randomUUID().toString(),
                Instant.now(),
                cluster,
                new ClusterEvent.Subject(kind, null, Term.NONE, null),
                outcome);
    }
}
