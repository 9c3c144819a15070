package io.pgbaton.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.service.access.AccessTable;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Every route of the three services is in the table that says who may call it: one that is not answers nobody.
class RoutesTest {

    @Test
    void everyRouteIsInTheTable() {
        List<Route> routes = Route.allOf("failover-service", "monitor-service", "notifier-service", "service-http");

        assertThat(routes).hasSizeGreaterThan(15).contains(new Route("POST", "/api/v1/clusters/x1/requests"));
        assertThat(routes.stream()
                        .filter(route -> !AccessTable.knows(route.method(), route.path()))
                        .toList())
                .as("what AccessTable does not have")
                .isEmpty();
    }
}
