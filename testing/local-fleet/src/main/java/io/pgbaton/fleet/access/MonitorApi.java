package io.pgbaton.fleet.access;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.fleet.plan.ServiceKind;
import java.util.List;
import java.util.Map;

/// A client for the REST API of the monitor service.
public final class MonitorApi {

    private final JsonHttpClient http;

    public MonitorApi(OperatorLogin login) {
        this.http = new JsonHttpClient(ServiceKind.MONITOR.url(login.plan()), login);
    }

    public List<ClusterStatus> clusters() {
        return http.list("/api/v1/clusters?limit=1000", ClusterStatus.class);
    }

    private record LoginLink(String code) {}

    /// Returns a single-use code for the fragment of a browser login link.
    public String loginCode() {
        return http.post("/api/v1/session/link", Map.of(), LoginLink.class).code();
    }

    /// The newest events of a cluster, newest first.
    public List<ClusterEvent> events(String cluster, int limit) {
        return http.list("/api/v1/events?cluster=" + cluster + "&limit=" + limit, ClusterEvent.class);
    }
}
