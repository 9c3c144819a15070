package io.pgbaton.notifier.incidentlog;

import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.Progress;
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
public record IncidentPlan(IncidentBook incidents, SilenceBook silences, IncidentRules rules, Supplier<Routing> routing)
        implements Outbox.Plan {

    @Override
    public List<List<QueuedDelivery>> of(List<ReceivedRecord> records, Instant now) {
        Iterator<IncidentBook.Meaning> meanings =
                incidents.read(records, routing.get().labels(), now).iterator();
        List<List<QueuedDelivery>> planned = new ArrayList<>();
        for (ReceivedRecord received : records) {
            received.event().ifPresent(event -> silences.read(event, now));
            planned.add(
                    received.event().isEmpty()
                            ? List.of()
                            : queuedDeliveries(meanings.next(), received.position(), now));
        }
        return planned;
    }

    private List<QueuedDelivery> queuedDeliveries(IncidentBook.Meaning meaning, EventPosition position, Instant now) {
        // Synthetic resolutions go only to receivers that follow incidents. Others get only real Kafka events.
        Stream<Delivery> endings = meaning.endings().stream()
                .flatMap(ending -> routing.get().deliveries(ending).stream())
                .filter(delivery -> delivery.target().followsIncidents());
        return Stream.concat(routing.get().deliveries(meaning.notice()).stream(), endings)
                .map(delivery -> new QueuedDelivery(delivery, position, Progress.fresh(now.plus(delay(delivery)))))
                .toList();
    }

    private Duration delay(Delivery delivery) {
        Duration escalation = routing.get().delay(delivery);
        return delivery.target().isForPeople() ? escalation.plus(rules.delay(delivery.notice())) : escalation;
    }
}
