package io.pgbaton.service.listen;

import io.pgbaton.service.ServiceCredentials;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/// Warnings about an insecure listener or Kafka connection. They are also added as a header to responses about
/// clusters, where operators are most likely to notice them.
@ApplicationScoped
public class SafetyWarnings {

    /// Read by `pgbaton cluster show`.
    static final String HEADER = "Pgbaton-Warning";

    private static final String CLUSTERS_PATH = "/api/v1/clusters";
    /// Runs after unauthenticated requests have been rejected.
    private static final int AFTER_ACCESS = 100;

    private final List<String> lines;

    SafetyWarnings(
            ExposureCheck listening,
            ServiceCredentials credentials,
            @ConfigProperty(name = "pgbaton.bus", defaultValue = ServiceCredentials.DEFAULT_BOOTSTRAP_SERVERS)
                    String servers) {
        this.lines = Stream.concat(
                        listening.warnings().stream(),
                        credentials.kafkaEndpoint(servers).warning("pgbaton.kafka.").stream())
                .toList();
    }

    void register(@Observes Filters filters) {
        if (!lines.isEmpty()) {
            filters.register(this::addHeader, AFTER_ACCESS);
        }
    }

    private void addHeader(RoutingContext exchange) {
        if (exchange.normalizedPath().startsWith(CLUSTERS_PATH)) {
            exchange.response().putHeader(HEADER, lines);
        }
        exchange.next();
    }

    public List<String> lines() {
        return lines;
    }
}
