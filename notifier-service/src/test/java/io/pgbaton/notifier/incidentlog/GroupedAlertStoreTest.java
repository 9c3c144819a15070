package io.pgbaton.notifier.incidentlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.MigratedDatabase;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DisabledReceivers;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealPostgres
@Tag("notifier")
class GroupedAlertStoreTest {

    private final String incident = "inc_" + UUID.randomUUID();
    private final ReceiverId pager = new ReceiverId("pagerduty", incident);

    @Test
    void savesAlertOpenedDuringDatabaseOutage(PostgresServer postgres) {
        Database database = new Database(MigratedDatabase.on(postgres));
        BufferedDeliveryLog log =
                new BufferedDeliveryLog(new DeliveryLog(database, incident), new DisabledReceivers(database), () -> {});
        GroupedAlertStore alerts = new GroupedAlertStore(database, log);
        alerts.recordSent(pager, Map.of(incident, true));
        assertThat(log.reconnect()).isTrue();

        assertThat(alerts.open(pager)).containsExactly(incident);
        assertThat(new GroupedAlertStore(database, log).open(pager)).containsExactly(incident);
    }
}
