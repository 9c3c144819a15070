package io.pgbaton.notifier.incidentlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.MigratedDatabase;
import io.pgbaton.notifier.delivery.Target;
import io.pgbaton.notifier.deliverylog.BufferedDeliveryLog;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DisabledEndpoints;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@RealPostgres
class AlertsWhileAwayTest {

    private final String incident = "inc_" + UUID.randomUUID();
    private final Target pager = new Target("pagerduty", incident);

    @Test
    void savesAlertOpenedDuringDatabaseOutage(PostgresServer postgres) {
        Database database = new Database(MigratedDatabase.on(postgres));
        BufferedDeliveryLog log =
                new BufferedDeliveryLog(new DeliveryLog(database, incident), new DisabledEndpoints(database), () -> {});
        SharedAlerts alerts = new SharedAlerts(database, log);
        alerts.told(pager, Map.of(incident, true));
        assertThat(log.reconnect()).isTrue();

        assertThat(alerts.open(pager)).containsExactly(incident);
        assertThat(new SharedAlerts(database, log).open(pager)).containsExactly(incident);
    }
}
