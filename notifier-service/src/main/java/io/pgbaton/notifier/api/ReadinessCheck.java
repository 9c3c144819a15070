package io.pgbaton.notifier.api;

import io.pgbaton.notifier.NotifierService;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/// Reports whether events are being consumed. The notifier stays ready without the history database.
@Readiness
public class ReadinessCheck implements HealthCheck {

    private final NotifierService service;

    ReadinessCheck(NotifierService service) {
        this.service = service;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("events").status(service.isReady()).build();
    }
}
