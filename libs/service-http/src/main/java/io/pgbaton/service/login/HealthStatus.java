package io.pgbaton.service.login;

import io.smallrye.health.SmallRyeHealth;
import io.smallrye.health.SmallRyeHealthReporter;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;

/// Serves health checks to unauthenticated callers such as load balancers. The response contains only the status.
@ApplicationScoped
class HealthStatus {

    static final String PATH = "/q/health";

    private static final int UNAVAILABLE = 503;

    private final SmallRyeHealthReporter reporter;

    HealthStatus(SmallRyeHealthReporter reporter) {
        this.reporter = reporter;
    }

    void respond(RoutingContext exchange) {
        healthFor(exchange.normalizedPath())
                .subscribe()
                .with(health -> respond(exchange, health.isDown()), failure -> respond(exchange, true));
    }

    private Uni<SmallRyeHealth> healthFor(String path) {
        return switch (path.substring(PATH.length())) {
            case "/live" -> reporter.getLivenessAsync();
            case "/ready" -> reporter.getReadinessAsync();
            case "/started" -> reporter.getStartupAsync();
            default -> reporter.getHealthAsync();
        };
    }

    private static void respond(RoutingContext exchange, boolean isDown) {
        exchange.response()
                .setStatusCode(isDown ? UNAVAILABLE : 200)
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .end(JsonObject.of("status", isDown ? "DOWN" : "UP").encode());
    }
}
