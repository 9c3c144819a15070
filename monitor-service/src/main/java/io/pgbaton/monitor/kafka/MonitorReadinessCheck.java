package io.pgbaton.monitor.kafka;

import io.pgbaton.monitor.history.table.HistoryDatabase;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/// Reports the monitor as ready while its state is current with Kafka. The history database's status is
/// informational, because the live state does not depend on it.
@Readiness
@ApplicationScoped
class MonitorReadinessCheck implements HealthCheck {

    private final ReaderStatus readerStatus;
    private final HistoryDatabase history;

    MonitorReadinessCheck(ReaderStatus readerStatus, HistoryDatabase history) {
        this.readerStatus = readerStatus;
        this.history = history;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("bus")
                .status(readerStatus.isReady())
                .withData("bus", readerStatus.bus().bootstrapServers())
                .withData("history", history.isUp() ? "up" : "does not answer")
                .withData("historySecondsBehind", readerStatus.historySecondsBehind())
                .build();
    }
}
