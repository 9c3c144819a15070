package io.pgbaton.notifier.deliverylog;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.MigratedDatabase;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.Progress;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.incident.EventPosition;
import io.pgbaton.notifier.incident.Notice;
import io.pgbaton.notifier.incident.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// Tests the ordering of deliveries when a regular receiver is also an escalation receiver.
@RealPostgres
class EscalationInLogTest {

    private final String incident = "inc_" + UUID.randomUUID();
    private final Target pager = new Target("pagerduty", incident);

    private QueuedDelivery said(Turn turn, long offset, Instant due) {
        Notice notice = Notice.of(Events.failover("orders")).as(turn, incident);
        return new QueuedDelivery(Delivery.of(notice, "all", pager), new EventPosition(0, offset), Progress.fresh(due));
    }

    @Test
    void pendingEscalationDoesNotBlockItsIncident(PostgresServer postgres) throws LogUnavailable {
        DeliveryLog log = new DeliveryLog(new Database(MigratedDatabase.on(postgres)), incident);
        QueuedDelivery escalates = said(Turn.ESCALATES, 1, Instant.now().plus(Duration.ofHours(4)));
        QueuedDelivery resolves = said(Turn.RESOLVES, 2, Instant.EPOCH);
        log.open(List.of(), List.of(escalates));

        assertThat(log.elsewhere(List.of(incident))).isEmpty();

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
