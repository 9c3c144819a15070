package io.pgbaton.notifier.deliverylog;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.delivery.Delivery;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.EventPosition;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests a rolling upgrade, in which old and new notifiers share the delivery log. The SQL is the previous
/// release's.
@RealPostgres
@Tag("notifier")
class LastReleaseTest {

    private static final String INSERT = """
            INSERT INTO notifier.deliveries AS d
                (id, event_id, event_kind, cluster, severity, occurred_at, subscription, target_kind, target, event,
                 bus_partition, bus_offset, since, due, attempts, state, finished_at, why_dead,
                 claimed_by, claimed_until)
            VALUES (?, ?, 'failover_promote', 'orders', 'CRITICAL', now(), 'all', 'webhook', 'last-release', ?::jsonb,
                    0, 1, now(), now(), 0, 'pending', NULL, NULL, NULL, NULL)
            """;

    private final PGSimpleDataSource source = new PGSimpleDataSource();

    private static Delivery delivery() {
        return Events.delivery(Events.failover("orders"), "all", ReceiverId.webhook("last-release"));
    }

    @Test
    void oldAndNewVersionsReadEachOthersRows(PostgresServer postgres) throws SQLException, DeliveryLogException {
        source.setUrl(postgres.jdbcUrl());
        Flyway.configure()
                .dataSource(source)
                .locations("db/notifier")
                .schemas("notifier")
                .load()
                .migrate();
        DeliveryLog log = new DeliveryLog(new Database(source), "new");
        Delivery old = delivery();
        String event = new String(JsonCodec.write(old.event()), StandardCharsets.UTF_8);
        try (Connection connection = source.getConnection();
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            insert.setString(1, old.id());
            insert.setString(2, old.event().id());
            insert.setString(3, event);
            insert.executeUpdate();
        }

        assertThat(log.claim(10_000, Instant.now().plusSeconds(60), Set.of()))
                .filteredOn(queued -> queued.id().equals(old.id()))
                .singleElement()
                .satisfies(queued -> assertThat(queued.delivery().event()).isEqualTo(old.event()));

        QueuedDelivery unclaimed =
                new QueuedDelivery(delivery(), new EventPosition(0, 2), DeliveryProgress.initial(Instant.now()));
        log.open(List.of(), List.of(unclaimed));
        assertThat(postgres.query("SELECT event ->> 'id' FROM notifier.deliveries WHERE id = '" + unclaimed.id() + "'"))
                .isEqualTo(unclaimed.delivery().event().id());
        log.release(List.of(old.id()));
    }
}
