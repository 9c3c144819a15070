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

/// Runs the periodic tasks of the history database: syncing the node table, rolling up samples, and creating and
/// dropping partitions.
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

    /// Runs less often for a large fleet, which takes longer to scan.
    private void register() throws SQLException {
        seconds++;
        if (seconds % (1 + fleet.names().size() / CLUSTERS_A_SECOND) == 0) {
            register.follow(fleet.now());
        }
    }

    /// Rolls up the newest periods first, and stops after a time limit so that other tasks can run.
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

    /// [HistoryDatabase] logs database outages, and the task is retried on its next run.
    private static void quietly(Chore chore) {
        try {
            chore.run();
        } catch (SQLException e) {
            LOG.debug("Failed to run history maintenance; will retry: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("Failed to run history maintenance; will retry", e);
        }
    }
}
