package io.pgbaton.notifier;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StoredSchema;
import io.pgbaton.notifier.deliverylog.Database;
import io.pgbaton.notifier.deliverylog.DeliveryLog;
import io.pgbaton.notifier.deliverylog.DeliveryLogException;
import io.pgbaton.notifier.incidentlog.IncidentTable;
import io.pgbaton.notifier.incidentlog.SilenceTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Opens the tables that a released notifier wrote. The dump has Flyway's checksums, so an edit of a released
/// migration also fails this test.
@RealPostgres
@Tag("features")
class StoredDeliveriesTest {

    private static final Instant DUMPED = Instant.parse("2027-01-03T10:49:00Z");

    @Test
    void format4OpensWhole(PostgresServer postgres) throws IOException, DeliveryLogException {
        StoredSchema stored =
                StoredSchema.restore(postgres, "notifier", Path.of("src/test/resources/stored/notifier-4.sql"));

        Database database = new Database(MigratedDatabase.on(postgres));

        assertThat(stored.storedRows()).hasSizeGreaterThan(100);
        assertThat(stored.lostRows()).isEmpty();
        assertThat(new IncidentTable(database).latest("orders")).isNotEmpty();
        assertThat(new SilenceTable(database).list(DUMPED))
                .anyMatch(silence -> silence.origin().reason().equals("new disks"));

        postgres.execute("UPDATE notifier.deliveries SET state = 'pending', finished_at = NULL, due = now()");
        assertThat(new DeliveryLog(database, "new").claim(100, Instant.now().plusSeconds(60), Set.of()))
                .hasSize(47);
    }
}
