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
        HealthCheckResponseBuilder answer = HealthCheckResponse.named("caught up with the decision log")
                .status(service.thread().isReady());
        add(answer, "problem", service.thread().problems());
        add(answer, "warning", service.thread().busCondition().warnings());
        return answer.build();
    }

    private static void add(HealthCheckResponseBuilder answer, String kind, List<String> lines) {
        for (int each = 0; each < lines.size(); each++) {
            answer.withData(kind + " " + (each + 1), lines.get(each));
        }
    }
}
