package io.pgbaton.failover.http;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/// Reports ready when the service has caught up with Kafka, can write, and every partition has an owner. The
/// response lists Kafka problems even when the service is ready.
@Readiness
@ApplicationScoped
class DecisionLogReadiness implements HealthCheck {

    private final FailoverService service;

    DecisionLogReadiness(FailoverService service) {
        this.service = service;
    }

    @Override
    public HealthCheckResponse call() {
        HealthCheckResponseBuilder response = HealthCheckResponse.named("caught up with the decision log")
                .status(service.thread().isReady());
        add(response, "problem", service.thread().problems());
        add(response, "warning", service.thread().kafkaStatus().warnings());
        return response.build();
    }

    private static void add(HealthCheckResponseBuilder response, String kind, List<String> lines) {
        for (int index = 0; index < lines.size(); index++) {
            response.withData(kind + " " + (index + 1), lines.get(index));
        }
    }
}
