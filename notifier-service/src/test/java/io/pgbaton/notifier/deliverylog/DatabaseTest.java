package io.pgbaton.notifier.deliverylog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.fleet.junit.RealPostgres;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.notifier.MigratedDatabase;
import io.pgbaton.sql.Sql;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@RealPostgres
@Tag("notifier")
class DatabaseTest {

    private final Phaser firstLocksHeld = new Phaser(2);
    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void deadlockIsRetriedAndIsNoOutage(PostgresServer postgres) throws Exception {
        Database database = new Database(MigratedDatabase.on(postgres));

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Integer> forward = threads.submit(() -> lockBoth(database, 1, 2));
            Future<Integer> backward = threads.submit(() -> lockBoth(database, 2, 1));

            assertThat(forward.get()).isEqualTo(2);
            assertThat(backward.get()).isEqualTo(1);
        }
        assertThat(attempts).hasValue(3);
    }

    @Test
    void thirdDeadlockFailsTheTransaction(PostgresServer postgres) {
        Database database = new Database(MigratedDatabase.on(postgres));

        assertThatThrownBy(() -> database.inTransaction(connection -> {
                    attempts.incrementAndGet();
                    Sql.execute(connection, "DO 'BEGIN RAISE deadlock_detected; END'");
                    return true;
                }))
                .isInstanceOf(DeliveryLogException.class);
        assertThat(attempts).hasValue(3);
    }

    private int lockBoth(Database database, int first, int second) throws DeliveryLogException {
        return database.inTransaction(connection -> {
            Sql.execute(connection, "SELECT pg_advisory_xact_lock(" + first + ")");
            if (attempts.incrementAndGet() <= 2) {
                firstLocksHeld.arriveAndAwaitAdvance();
            }
            Sql.execute(connection, "SELECT pg_advisory_xact_lock(" + second + ")");
            return second;
        });
    }
}
