package io.pgbaton.notifier.incidentlog;

import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceivedRecord;
import io.pgbaton.notifier.dispatch.Outbox;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.IncidentRules;
import io.pgbaton.notifier.route.Routing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Plans deliveries from events and their incidents. Automated receivers are notified immediately, and people after
/// the grace or settle period.
public record IncidentDeliveryPlanner(
        IncidentTracker incidents, SilenceTracker silences, IncidentRules rules, Supplier<Routing> routing)
        implements Outbox.DeliveryPlanner {

    @Override
    public List<List<QueuedDelivery>> of(List<ReceivedRecord> records, Instant now) {
        Iterator<IncidentTracker.ClassifiedEvent> classified =
                incidents.read(records, routing.get().labels(), now).iterator();
        List<List<QueuedDelivery>> planned = new ArrayList<>();
        for (ReceivedRecord received : records) {
            received.event().ifPresent(event -> silences.read(event, now));
            planned.add(
                    received.event().isEmpty()
                            ? List.of()
                            : queuedDeliveries(classified.next(), received.position(), now));
        }
        return planned;
    }

    private List<QueuedDelivery> queuedDeliveries(
            IncidentTracker.ClassifiedEvent classifiedEvent, EventPosition position, Instant now) {
        // Synthetic resolutions go only to receivers that follow incidents. Others get only real Kafka events.
        Stream<Delivery> resolutions = classifiedEvent.resolutions().stream()
                .flatMap(resolution -> routing.get().deliveries(resolution).stream())
                .filter(delivery -> delivery.target().followsIncidents());
        return Stream.concat(routing.get().deliveries(classifiedEvent.notice()).stream(), resolutions)
                .map(delivery ->
                        new QueuedDelivery(delivery, position, DeliveryProgress.initial(now.plus(delay(delivery)))))
                .toList();
    }

    private Duration delay(Delivery delivery) {
        Duration escalation = routing.get().delay(delivery);
        // During the grace period, the cause of an incident can arrive and inhibit it.
        boolean waits = delivery.target().isHumanFacing()
                || (delivery.target().needsPeriodicResend()
                        && !delivery.notice().transition().isAcknowledgedOrResolved());
        return waits ? escalation.plus(rules.delay(delivery.notice())) : escalation;
    }
}
