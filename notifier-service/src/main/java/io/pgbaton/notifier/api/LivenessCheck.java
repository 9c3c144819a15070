package io.pgbaton.notifier.api;

import io.pgbaton.notifier.NotifierService;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

/// Reports whether the worker threads are running. Outages of Kafka, the database or a receiver do not affect it.
@Liveness
public class LivenessCheck implements HealthCheck {

    private final NotifierService service;

    LivenessCheck(NotifierService service) {
        this.service = service;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("threads").status(service.isAlive()).build();
    }
}
