package io.pgbaton.monitor.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.metric.MetricDialect;
import io.pgbaton.monitor.live.LiveFleet;
import io.pgbaton.monitor.live.UpdateTicker;
import io.pgbaton.service.settings.SettingsCheck;
import io.prometheus.client.Collector;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Exports fleet metrics by reading the fleet state on each scrape. Only the failover counts are kept between
/// scrapes, so series disappear with their cluster or node.
@ApplicationScoped
class FleetMetrics {

    private final LiveFleet fleet;
    private final FleetSeries.Detail detail;
    private final Instant started;
    private final Map<ClusterId, Long> failovers = new ConcurrentHashMap<>();

    FleetMetrics(LiveFleet fleet, MetricsConfig config) {
        this.fleet = fleet;
        this.started = fleet.instant();
        this.detail = detail(config);
    }

    static void validate(@Observes SettingsCheck.Requested check, MetricsConfig config) {
        detail(config);
    }

    private static FleetSeries.Detail detail(MetricsConfig config) {
        try {
            return new FleetSeries.Detail(
                    config.clusters(),
                    config.nodes(),
                    MetricDialect.parse(config.compatible().orElse(List.of())));
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException("pgbaton.metrics.compatible: " + e.getMessage());
        }
    }

    /// Quarkus still ships this deprecated registry.
    @SuppressWarnings("deprecation")
    void start(@Observes StartupEvent startup, PrometheusMeterRegistry metrics, UpdateTicker ticker) {
        Counter archiveGaps = Counter.builder("pgbaton.archive.gaps")
                .description("Events of the type archive_gap in all clusters since the monitor started")
                .register(metrics);
        fleet.onEvent(event -> count(event, archiveGaps));
        metrics.getPrometheusRegistry().register(new Collector() {
            @Override
            public List<MetricFamilySamples> collect() {
                return new FleetSeries(detail, failovers).of(fleet.now());
            }
        });
        Gauge.builder("pgbaton.stream.clients", ticker, UpdateTicker::subscribers)
                .description("Connected event stream clients, including the web UI")
                .register(metrics);
    }

    /// Counts only events since startup, as is usual for a counter. Earlier ones are in the history database.
    private void count(ClusterEvent event, Counter archiveGaps) {
        EventKind kind = event.at().isBefore(started) ? null : event.knownKind().orElse(null);
        if (kind == EventKind.FAILOVER_PROMOTE) {
            failovers.merge(event.cluster(), 1L, Long::sum);
        } else if (kind == EventKind.ARCHIVE_GAP) {
            archiveGaps.increment();
        }
    }
}
