package io.pgbaton.failover.http;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

/// Reports live while the decision thread is running. A Kafka outage is not a reason to restart the service.
@Liveness
@ApplicationScoped
class FailoverThreadLiveness implements HealthCheck {

    private final FailoverService service;

    FailoverThreadLiveness(FailoverService service) {
        this.service = service;
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named("deciding thread")
                .status(service.thread().isAlive())
                .build();
    }
}
