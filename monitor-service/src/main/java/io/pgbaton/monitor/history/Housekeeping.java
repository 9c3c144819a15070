package io.pgbaton.monitor.history;

import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.history.table.Partitions;
import io.pgbaton.monitor.history.table.RollUps;
import io.pgbaton.monitor.live.LiveFleet;
import io.pgbaton.service.settings.SettingsCheck;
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

/// Runs the periodic tasks of the history database: syncing the node table, restoring missed events, rolling up
/// samples, and creating and dropping partitions.
@ApplicationScoped
class Housekeeping {

    private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);

    private static final Duration MAX_ROLLUP_DURATION = Duration.ofSeconds(3);

    private static final int CLUSTERS_PER_SECOND = 2_000;

    private final LiveFleet fleet;
    private final HistoryDatabase database;
    private final NodeTableSync register;
    private final ServerSamples servers;
    private final Retention retention;
    private final StatusEvents statusEvents;
    private long seconds;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("history-housekeeping").daemon().factory());

    Housekeeping(LiveFleet fleet, HistoryDatabase database, Partitions partitions, HistoryConfig config) {
        this.fleet = fleet;
        this.database = database;
        this.register = new NodeTableSync(database);
        this.servers = new ServerSamples(database);
        this.retention = new Retention(database, partitions, Retention.of(config));
        this.statusEvents = new StatusEvents(database, fleet);
    }

    static void validate(@Observes SettingsCheck.Requested check, HistoryConfig config) {
        Retention.of(config);
    }

    void start(@Observes StartupEvent started) {
        every(1, TimeUnit.SECONDS, this::register);
        every(5, TimeUnit.SECONDS, statusEvents::restore);
        every(5, TimeUnit.SECONDS, this::rollUp);
        every(30, TimeUnit.SECONDS, () -> servers.sync(fleet.now(), fleet.instant()));
        every(30, TimeUnit.SECONDS, () -> retention.adaptToSampleRate(fleet.now(), fleet.instant()));
        every(5, TimeUnit.MINUTES, () -> retention.createUpcoming(fleet.instant()));
        every(10, TimeUnit.MINUTES, () -> retention.drop(fleet.instant()));
    }

    private void every(long time, TimeUnit unit, Task task) {
        Future<?> _ =
                scheduler.scheduleWithFixedDelay(() -> runLogged(task), 1, unit.toSeconds(time), TimeUnit.SECONDS);
    }

    /// Runs less often for a large fleet, which takes longer to scan.
    private void register() throws SQLException {
        seconds++;
        if (seconds % (1 + fleet.names().size() / CLUSTERS_PER_SECOND) == 0) {
            register.sync(fleet.includingRemoved());
        }
    }

    /// Rolls up the newest periods first, and stops after a time limit so that other tasks can run.
    private void rollUp() throws SQLException {
        long until = System.nanoTime() + MAX_ROLLUP_DURATION.toNanos();
        boolean more = true;
        while (more && System.nanoTime() < until) {
            more = database.transact(RollUps::next);
        }
    }

    void stop(@Observes ShutdownEvent stopping) {
        scheduler.shutdownNow();
    }

    private interface Task {
        void run() throws SQLException;
    }

    /// [HistoryDatabase] logs database outages, and the task is retried on its next run.
    private static void runLogged(Task task) {
        try {
            task.run();
        } catch (SQLException e) {
            LOG.debug("Failed to run history maintenance; will retry: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("Failed to run history maintenance; will retry", e);
        }
    }
}
