package io.pgbaton.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.service.access.AccessTable;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Every route of the three services must be in the access table, because an unlisted route rejects all callers.
class RoutesTest {

    @Test
    void everyRouteIsInAccessTable() {
        List<Route> routes =
                Route.allOf("failover-service", "monitor-service", "notifier-service", "libs/service-http");

        assertThat(routes).hasSizeGreaterThan(15).contains(new Route("POST", "/api/v1/clusters/x1/requests"));
        assertThat(routes.stream()
                        .filter(route -> !AccessTable.knows(route.method(), route.path()))
                        .toList())
                .as("routes missing from AccessTable")
                .isEmpty();
    }
}
