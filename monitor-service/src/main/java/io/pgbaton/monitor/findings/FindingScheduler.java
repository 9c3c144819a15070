package io.pgbaton.monitor.findings;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.pgbaton.monitor.diagnose.OpenFinding;
import io.pgbaton.monitor.history.table.HistoryDatabase;
import io.pgbaton.monitor.live.LiveFleet;
import io.pgbaton.service.EventWriter;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Evaluates findings every few seconds while the fleet state is current.
@ApplicationScoped
public class FindingScheduler {

    private static final Logger LOG = LoggerFactory.getLogger(FindingScheduler.class);
    private static final int INTERVAL_SECONDS = 5;
    /// Allows for one slow or failed evaluation.
    private static final Duration STALE_AFTER = Duration.ofSeconds(20);

    private final LiveFleet fleet;
    private final FindingReporter reporter;
    private final MultiGauge gauge;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("findings").daemon().factory());
    private volatile List<OpenFinding> open = List.of();
    private volatile Instant lastEvaluated;

    FindingScheduler(LiveFleet fleet, HistoryDatabase database, EventWriter eventWriter, MeterRegistry metrics) {
        this.fleet = fleet;
        this.lastEvaluated = fleet.instant();
        this.reporter = new FindingReporter(database, eventWriter);
        this.gauge = MultiGauge.builder("pgbaton.findings.open")
                .description("Open findings; see docs/reference/findings.md")
                .register(metrics);
    }

    void start(@Observes StartupEvent started) {
        Future<?> _ =
                scheduler.scheduleWithFixedDelay(this::evaluate, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    void stop(@Observes ShutdownEvent stopping) {
        scheduler.shutdownNow();
    }

    /// Returns the open findings as of the last evaluation, oldest first.
    public List<OpenFinding> open() {
        return open;
    }

    /// Returns a warning if the open findings may be stale.
    public Optional<String> staleWarning() {
        Instant last = lastEvaluated;
        if (Duration.between(last, fleet.instant()).compareTo(STALE_AFTER) < 0) {
            return Optional.empty();
        }
        String cause =
                fleet.isCurrent() ? "the history database is unavailable" : "no current data is arriving from Kafka";
        return Optional.of(
                "findings have not been evaluated since " + last.truncatedTo(ChronoUnit.SECONDS) + ": " + cause);
    }

    private void evaluate() {
        try {
            if (fleet.isCurrent()) {
                open = reporter.evaluate(fleet::includingRemoved);
                lastEvaluated = fleet.instant();
                updateGauge();
            } else {
                reporter.pause();
            }
            reporter.publish();
        } catch (SQLException e) {
            LOG.debug("Failed to evaluate findings; will retry: {}", e.getMessage()); // HistoryDatabase logs the outage
        } catch (RuntimeException e) {
            LOG.error("Failed to evaluate findings; will retry", e);
        }
    }

    private void updateGauge() {
        gauge.register(
                open.stream()
                        .collect(Collectors.groupingBy(FindingScheduler::tags, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .map(counted -> MultiGauge.Row.of(counted.getKey(), counted.getValue()))
                        .collect(Collectors.toList()),
                true);
    }

    private static Tags tags(OpenFinding finding) {
        return Tags.of(
                "cluster",
                finding.cluster().name(),
                "finding",
                finding.key().finding(),
                "severity",
                finding.severity().name().toLowerCase(Locale.ROOT));
    }
}
