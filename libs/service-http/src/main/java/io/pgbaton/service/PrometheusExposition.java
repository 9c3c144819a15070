package io.pgbaton.service;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.MeterFilterReply;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpHeaders;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import java.util.Set;

/// Serves `/metrics` in the Prometheus text format unless the client prefers OpenMetrics, which would otherwise be
/// the exporter's default.
///
/// Also makes the output pass `promtool check metrics`: library meters lack help texts, and two have misleading
/// names. All pgbaton metrics have the prefix `pgbaton`.
@ApplicationScoped
class PrometheusExposition {

    private static final String PATH = "/metrics";
    /// The first is in nanoseconds and duplicates process.cpu.usage. The second has series that no format supports.
    private static final Set<String> EXCLUDED_METERS = Set.of("process.cpu.time", "http.server.connections");
    private static final String NOTIFIER_PREFIX = "notifier.";
    /// Runs before the exporter's route.
    private static final int PRIORITY = 100;

    @Produces
    @ApplicationScoped
    MeterFilter names() {
        return new MeterFilter() {
            @Override
            public MeterFilterReply accept(Meter.Id id) {
                return EXCLUDED_METERS.contains(id.getName()) ? MeterFilterReply.DENY : MeterFilterReply.NEUTRAL;
            }

            @Override
            public Meter.Id map(Meter.Id id) {
                Meter.Id named = id.withName(named(id.getName()));
                return named.getDescription() != null
                        ? named
                        : new Meter.Id(
                                named.getName(),
                                Tags.of(named.getTags()),
                                named.getBaseUnit(),
                                named.getName().replace('.', ' '),
                                named.getType());
            }
        };
    }

    private static String named(String name) {
        if (name.startsWith(NOTIFIER_PREFIX)) {
            return "pgbaton." + name;
        }
        return name.equals("system.cpu.count") ? "system.cpus" : name;
    }

    void registerAcceptFilter(@Observes Filters filters) {
        filters.register(
                exchange -> {
                    if (exchange.normalizedPath().equals(PATH)) {
                        String accept = exchange.request().getHeader(HttpHeaders.ACCEPT);
                        exchange.request()
                                .headers()
                                .set(
                                        HttpHeaders.ACCEPT,
                                        MetricsFormat.of(accept).accept());
                    }
                    exchange.next();
                },
                PRIORITY);
    }
}
