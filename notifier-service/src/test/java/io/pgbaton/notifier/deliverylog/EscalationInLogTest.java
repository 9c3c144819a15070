package io.pgbaton.notifier.deliverylog;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.MigratedDatabase;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.IncidentTransition;
import io.pgbaton.notifier.incident.Notice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the ordering of deliveries when a regular receiver is also an escalation receiver.
@RealPostgres
@Tag("notifier")
class EscalationInLogTest {

    private final String incident = "inc_" + UUID.randomUUID();
    private final ReceiverId pager = new ReceiverId("pagerduty", incident);

    private QueuedDelivery delivery(IncidentTransition turn, long offset, Instant due) {
        Notice notice = Notice.of(Events.failover("orders")).withTransition(turn, incident);
        return new QueuedDelivery(
                Delivery.of(notice, "all", pager), new EventPosition(0, offset), DeliveryProgress.initial(due));
    }

    @Test
    void pendingEscalationDoesNotBlockItsIncident(PostgresServer postgres) throws DeliveryLogException {
        DeliveryLog log = new DeliveryLog(new Database(MigratedDatabase.on(postgres)), incident);
        QueuedDelivery escalates =
                delivery(IncidentTransition.ESCALATES, 1, Instant.now().plus(Duration.ofHours(4)));
        QueuedDelivery resolves = delivery(IncidentTransition.RESOLVES, 2, Instant.EPOCH);
        log.open(List.of(), List.of(escalates));

        assertThat(log.pendingElsewhere(List.of(incident))).isEmpty();

        log.open(List.of(), List.of(resolves));

        // Claim only the oldest row, because other tests share the table.
        assertThat(log.claim(1, Instant.now().plusSeconds(60), Set.of()))
                .extracting(QueuedDelivery::id)
                .containsExactly(resolves.id());
        log.note(List.of(
                new DeliveryRows.Row(escalates, DeliveryStatus.WITHHELD),
                new DeliveryRows.Row(resolves, DeliveryStatus.WITHHELD)));
    }
}
