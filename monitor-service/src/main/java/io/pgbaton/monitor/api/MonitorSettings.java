package io.pgbaton.monitor.api;

import io.pgbaton.monitor.diagnose.FailoverParameters;
import io.pgbaton.monitor.fleet.FindingThresholds;
import io.pgbaton.monitor.history.HistoryConfig;
import io.pgbaton.monitor.metrics.MetricsConfig;
import io.pgbaton.service.settings.KnownSettings;
import io.pgbaton.service.settings.SettingsCheck;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import java.util.List;

/// Declares the monitor's settings for [SettingsCheck].
@ApplicationScoped
class MonitorSettings {

    @Produces
    static KnownSettings knownSettings() {
        return new KnownSettings(
                List.of(HistoryConfig.class, MetricsConfig.class),
                List.of(
                        "pgbaton.findings.*",
                        "pgbaton.web.login",
                        "pgbaton.notifier.url",
                        "pgbaton.failover.url",
                        "pgbaton.failover.lease",
                        "pgbaton.failover.drift",
                        "pgbaton.failover.minimum-failover-interval",
                        "pgbaton.failover.maximum-lag"));
    }

    void validate(@Observes SettingsCheck.Requested check, FindingThresholds thresholds, FailoverParameters failover) {
        // Producing the parameters has validated their settings.
    }
}
