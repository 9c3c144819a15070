package io.pgbaton.notifier.deliverylog;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.MigratedDatabase;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.EventPosition;
import java.time.Instant;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealPostgres
@Tag("notifier")
class BacklogAgeTest {

    @Test
    void intendedWaitsAreNotDelays(PostgresServer postgres) throws DeliveryLogException {
        postgres.execute("DROP SCHEMA IF EXISTS notifier CASCADE");
        DataSource source = MigratedDatabase.on(postgres);
        Database database = new Database(source);
        BufferedDeliveryLog log =
                new BufferedDeliveryLog(new DeliveryLog(database, "test"), new DisabledReceivers(database), () -> {});
        assertThat(log.reconnect()).isTrue();
        DeliveryLogReader reader = new DeliveryLogReader(source);
        Instant now = Instant.now();

        log.note(dueAt("inhibited", now.minusSeconds(3_600)), DeliveryStatus.HERE);
        log.note(dueAt("escalation", now.plusSeconds(3_600)), DeliveryStatus.ANYWHERE);
        assertThat(reader.backlog().pending()).isEqualTo(2);
        assertThat(reader.backlog().oldestSeconds()).isZero();

        log.note(dueAt("overdue", now.minusSeconds(600)), DeliveryStatus.ANYWHERE);
        assertThat(reader.backlog().oldestSeconds()).isGreaterThan(599);
    }

    private static QueuedDelivery dueAt(String cluster, Instant due) {
        return new QueuedDelivery(
                Events.delivery(Events.failover(cluster), "all", ReceiverId.webhook("hook")),
                new EventPosition(0, 0),
                new DeliveryProgress(0, Instant.now().minusSeconds(3_600), due, null, null));
    }
}
