package io.pgbaton.notifier.grouping;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.message.EventMessage;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests that a message states what it omits.
class OmittedEntriesTest {

    private static ClusterEvent digestOf(int events) {
        List<Delivery> all = IntStream.range(0, events)
                .mapToObj(number -> Events.of(EventKind.AGENT_START, "c" + number, "started"))
                .map(event -> Events.delivery(event, "daily", new ReceiverId("email", "dba@example.com")))
                .toList();
        return SummaryMessages.ofPeriod(all, Events.AT).event();
    }

    @Test
    void digestGivesNumberOfListedEvents() {
        assertThat(digestOf(99).outcome().details()).startsWith("99 events: ");
        assertThat(digestOf(150).outcome().details()).startsWith("150 events (only the first 99 are listed): ");
    }

    @Test
    void groupedAnnouncementsKeepTheirTimes() {
        ClusterEvent plain = Events.of(EventKind.OPERATION_PLANNED, "orders", "planned");
        ClusterEvent planned = new ClusterEvent(
                plain.id(),
                plain.at(),
                plain.cluster(),
                plain.subject(),
                new ClusterEvent.Outcome(true, Severity.INFO, "planned", Map.of("due", "2027-01-09T01:00:00Z")));
        Delivery delivery = Events.delivery(planned, "team", new ReceiverId("email", "dba@example.com"));

        assertThat(SummaryMessages.of(List.of(delivery), IncidentTransition.PASSES, Events.AT)
                        .event()
                        .outcome()
                        .data())
                .containsValue("orders (due 2027-01-09T01:00:00Z)");
    }

    @Test
    void shortenedMessageGivesNumberOfOmittedFields() {
        EventMessage message = EventMessage.of(Events.failover("orders"));

        assertThat(message.shortened(10, 100)).hasSize(10).doesNotContainKey("Omitted");
        assertThat(message.shortened(8, 100)).hasSize(8).containsEntry("Omitted", "3 more fields");
    }
}
