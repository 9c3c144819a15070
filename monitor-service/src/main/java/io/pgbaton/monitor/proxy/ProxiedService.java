package io.pgbaton.monitor.proxy;

import io.pgbaton.service.access.ProxiedRoute;
import java.util.stream.Collectors;

/// The services whose routes the monitor proxies.
enum ProxiedService {
    FAILOVER("failover service", ProxiedRoute.Service.FAILOVER),
    NOTIFIER("notifier", ProxiedRoute.Service.NOTIFIER);

    private final String title;
    private final String routes;

    ProxiedService(String title, ProxiedRoute.Service service) {
        this.title = title;
        this.routes = ProxiedRoute.all().stream()
                .filter(route -> route.service() == service)
                .map(route -> route.path().replaceAll("\\{\\w+}", "[^/]+"))
                .distinct()
                .collect(Collectors.joining("|", "(?:", ")"));
    }

    String title() {
        return title;
    }

    /// Returns a regular expression that matches the service's paths.
    String routes() {
        return routes;
    }
}
