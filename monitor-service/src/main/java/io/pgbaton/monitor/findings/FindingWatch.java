package io.pgbaton.monitor.findings;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.pgbaton.monitor.diagnose.ledger.OpenFinding;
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
public class FindingWatch {

    private static final Logger LOG = LoggerFactory.getLogger(FindingWatch.class);
    private static final int EVERY_SECONDS = 5;
    /// Allows for one slow or failed evaluation.
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final LiveFleet fleet;
    private final FindingReporter reporter;
    private final MultiGauge gauge;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("findings").daemon().factory());
    private volatile List<OpenFinding> open = List.of();
    private volatile Instant looked;

    FindingWatch(LiveFleet fleet, HistoryDatabase database, EventWriter bus, MeterRegistry metrics) {
        this.fleet = fleet;
        this.looked = fleet.instant();
        this.reporter = new FindingReporter(database, bus);
        this.gauge = MultiGauge.builder("pgbaton.findings.open")
                .description("Open findings; see docs/reference/findings.md")
                .register(metrics);
    }

    void begin(@Observes StartupEvent started) {
        Future<?> _ = clock.scheduleWithFixedDelay(this::look, EVERY_SECONDS, EVERY_SECONDS, TimeUnit.SECONDS);
    }

    void end(@Observes ShutdownEvent stopping) {
        clock.shutdownNow();
    }

    /// Returns the open findings as of the last evaluation, oldest first.
    public List<OpenFinding> open() {
        return open;
    }

    /// Returns a warning if the open findings may be stale.
    public Optional<String> doubt() {
        Instant last = looked;
        if (Duration.between(last, fleet.instant()).compareTo(PATIENCE) < 0) {
            return Optional.empty();
        }
        String why = fleet.isCurrent() ? "the history database is unavailable" : "no current data is arriving from Kafka";
        return Optional.of("findings have not been evaluated since " + last.truncatedTo(ChronoUnit.SECONDS) + ": " + why);
    }

    private void look() {
        try {
            if (fleet.isCurrent()) {
                open = reporter.look(fleet::now);
                looked = fleet.instant();
                count();
            } else {
                reporter.pause();
            }
            reporter.tell();
        } catch (SQLException e) {
            LOG.debug("Failed to evaluate findings; will retry: {}", e.getMessage()); // HistoryDatabase logs the outage
        } catch (RuntimeException e) {
            LOG.error("Failed to evaluate findings; will retry", e);
        }
    }

    private void count() {
        gauge.register(
                open.stream()
                        .collect(Collectors.groupingBy(FindingWatch::tags, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .map(counted -> MultiGauge.Row.of(counted.getKey(), counted.getValue()))
                        .collect(Collectors.toList()),
                true);
    }

    private static Tags tags(OpenFinding one) {
        return Tags.of(
                "cluster",
                one.cluster().name(),
                "finding",
                one.key().finding(),
                "severity",
                one.severity().name().toLowerCase(Locale.ROOT));
    }
}
