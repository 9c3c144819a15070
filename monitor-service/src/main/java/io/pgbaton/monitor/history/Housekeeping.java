package io.pgbaton.monitor.history;

import io.pgbaton.monitor.history.keep.Partitions;
import io.pgbaton.monitor.history.keep.RollUps;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.live.LiveFleet;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What happens to the history by the clock: the register of nodes follows the picture, samples are rolled
/// up, partitions come and go.
@ApplicationScoped
class Housekeeping {

    private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);

    private static final Duration LONGEST_ROLL_UP = Duration.ofSeconds(3);

    private static final int CLUSTERS_A_SECOND = 2_000;

    private final LiveFleet fleet;
    private final HistoryDatabase database;
    private final NodeRegister register;
    private final ServerSamples servers;
    private final Retention retention;
    private long seconds;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("history-housekeeping").daemon().factory());

    Housekeeping(LiveFleet fleet, HistoryDatabase database, Partitions partitions, HistoryConfig config) {
        this.fleet = fleet;
        this.database = database;
        this.register = new NodeRegister(database);
        this.servers = new ServerSamples(database);
        this.retention = new Retention(database, partitions, Retention.of(config));
    }

    void begin(@Observes StartupEvent started) {
        every(1, TimeUnit.SECONDS, this::register);
        every(5, TimeUnit.SECONDS, this::rollUp);
        every(30, TimeUnit.SECONDS, () -> servers.follow(fleet.now(), fleet.instant()));
        every(30, TimeUnit.SECONDS, () -> retention.expect(fleet.now(), fleet.instant()));
        every(5, TimeUnit.MINUTES, () -> retention.makeAhead(fleet.instant()));
        every(10, TimeUnit.MINUTES, () -> retention.drop(fleet.instant()));
    }

    private void every(long time, TimeUnit unit, Chore chore) {
        Future<?> _ = clock.scheduleWithFixedDelay(() -> quietly(chore), 1, unit.toSeconds(time), TimeUnit.SECONDS);
    }

    /// Of a large fleet not every second: to look at all of it takes a while.
    private void register() throws SQLException {
        seconds++;
        if (seconds % (1 + fleet.names().size() / CLUSTERS_A_SECOND) == 0) {
            register.follow(fleet.now());
        }
    }

    /// The newest first. What is left after a while goes next time, so that the other chores have their turn.
    private void rollUp() throws SQLException {
        long until = System.nanoTime() + LONGEST_ROLL_UP.toNanos();
        boolean more = true;
        while (more && System.nanoTime() < until) {
            more = database.transact(RollUps::next);
        }
    }

    void end(@Observes ShutdownEvent stopping) {
        clock.shutdownNow();
    }

    private interface Chore {
        void run() throws SQLException;
    }

    /// A database that is down is said by [HistoryDatabase]; the chore is done again next time.
    private static void quietly(Chore chore) {
        try {
            chore.run();
        } catch (SQLException e) {
            LOG.debug("put off: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("housekeeping of the history failed and goes on", e);
        }
    }
}
