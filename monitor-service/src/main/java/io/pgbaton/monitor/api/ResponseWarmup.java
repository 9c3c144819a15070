package io.pgbaton.monitor.api;

import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.monitor.history.History;
import io.pgbaton.monitor.history.series.SeriesHistory;
import io.pgbaton.monitor.history.series.SeriesSpan;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.live.FleetSummaries;
import io.pgbaton.monitor.live.LiveFleet;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Warms up the JIT compiler by building a few API responses per second for the first two minutes. Without it, the
/// first request after startup takes almost a second.
@ApplicationScoped
class ResponseWarmup {

    private static final Logger LOG = LoggerFactory.getLogger(ResponseWarmup.class);
    private static final int INTERVAL_MILLIS = 300;
    private static final int ITERATIONS = 400;
    private static final int CLUSTERS = 100;
    private static final int POINTS = 500;

    private final LiveFleet fleet;
    private final FleetSummaries summaries;
    private final HistoryDatabase database;
    private final SeriesHistory history;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("answer-warmup").daemon().factory());
    private int iterations;

    ResponseWarmup(LiveFleet fleet, FleetSummaries summaries, HistoryDatabase database, SeriesHistory history) {
        this.fleet = fleet;
        this.summaries = summaries;
        this.database = database;
        this.history = history;
    }

    void start(@Observes StartupEvent started) {
        Future<?> _ =
                scheduler.scheduleWithFixedDelay(this::tick, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    void stop(@Observes ShutdownEvent stopping) {
        scheduler.shutdownNow();
    }

    private void tick() {
        try {
            if (fleet.isCurrent()) {
                buildResponses();
            }
        } catch (History.Unavailable e) {
            LOG.debug("Failed to warm up the series query: {}", e.getMessage()); // HistoryDatabase logs the outage
        } catch (RuntimeException e) {
            LOG.warn("Failed to warm up the REST API; the first requests will be slow", e);
            scheduler.shutdown();
        }
    }

    private void buildResponses() throws History.Unavailable {
        if (++iterations == ITERATIONS) {
            scheduler.shutdown();
        }
        List<ClusterStatus> page = summaries
                .each(_ -> true)
                .limit(CLUSTERS)
                .flatMap(summary -> fleet.status(summary.cluster()).stream())
                .toList();
        var _ = JsonResponse.ofStatus(page);
        if (!page.isEmpty() && database.isUp()) {
            Instant now = fleet.instant();
            SeriesSpan day = SeriesSpan.of(now.minus(Duration.ofDays(1)), now, POINTS);
            var _ = JsonResponse.of(history.read(page.getFirst().cluster(), day, NodeId::toString));
        }
    }
}
