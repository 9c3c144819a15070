package io.pgbaton.notifier.deliverylog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.Events;
import io.pgbaton.notifier.MigratedDatabase;
import io.pgbaton.notifier.delivery.Attempt;
import io.pgbaton.notifier.delivery.AttemptOutcome;
import io.pgbaton.notifier.delivery.DeliveryProgress;
import io.pgbaton.notifier.delivery.DeliveryStatus;
import io.pgbaton.notifier.delivery.QueuedDelivery;
import io.pgbaton.notifier.delivery.ReceiverId;
import io.pgbaton.notifier.incident.EventPosition;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealPostgres
@Tag("notifier")
class OutcomeWriterTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int CAPACITY = 5;

    private final AtomicInteger written = new AtomicInteger();

    private static QueuedDelivery delivered(int number) {
        Instant now = Instant.now();
        Attempt attempt = new Attempt(1, now, new AttemptOutcome.Delivered("HTTP 204"), Duration.ofMillis(3));
        return new QueuedDelivery(
                Events.delivery(Events.failover("behind"), "all", ReceiverId.webhook("hook")),
                new EventPosition(0, number),
                DeliveryProgress.initial(now).withAttempt(attempt, now));
    }

    private void write(OutcomeWriter writer, int from, int to) {
        for (int number = from; number < to; number++) {
            writer.write(delivered(number), DeliveryStatus.DELIVERED, written::incrementAndGet);
        }
    }

    @Test
    void slowDatabaseBlocksWritersBrieflyAndLosesNothing(PostgresServer postgres)
            throws SQLException, InterruptedException, DeliveryLogException {
        DataSource source = MigratedDatabase.on(postgres);
        Database database = new Database(source);
        BufferedDeliveryLog log =
                new BufferedDeliveryLog(new DeliveryLog(database, "test"), new DisabledReceivers(database), () -> {});
        assertThat(log.reconnect()).isTrue();
        OutcomeWriter writer = new OutcomeWriter(log, new OutcomeWriter.Bounds(CAPACITY, Duration.ofMillis(50)));
        writer.start();

        try (Connection slow = source.getConnection();
                Statement statement = slow.createStatement()) {
            slow.setAutoCommit(false);
            statement.execute("LOCK TABLE notifier.deliveries");
            write(writer, 0, 4 * CAPACITY);
            assertThat(log.isBehind()).isTrue();
            assertThat(written).hasValue(0);
            slow.rollback();
        }

        await().atMost(TIMEOUT).until(() -> !log.isBehind() && written.get() == 4 * CAPACITY);
        assertThat(postgres.query("SELECT count(*) || min(result) || min(reply) FROM notifier.deliveries"
                        + " WHERE cluster = 'behind' AND state = 'delivered'"))
                .isEqualTo("20deliveredHTTP 204");
        DeliveryLogReader reader = new DeliveryLogReader(source);
        assertThat(reader.find(new DeliveryLogReader.Filter("", "behind", "", ""), PageQuery.of("100", "", ""))
                        .rows())
                .hasSize(4 * CAPACITY);
        assertThat(reader.find(
                                new DeliveryLogReader.Filter("failover_promote", "behind", "", ""),
                                PageQuery.of("3", "", ""))
                        .rows())
                .hasSize(3);
        assertThat(reader.find(new DeliveryLogReader.Filter("", "nobodys", "", ""), PageQuery.of("100", "", ""))
                        .rows())
                .isEmpty();
        write(writer, 20, 21);
        writer.stop();
        assertThat(written).hasValue(21);
    }
}
