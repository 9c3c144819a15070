package io.pgbaton.cli.client;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.Severity;
import io.pgbaton.contracts.fleet.AuditEntry;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.HistoryCleanup;
import io.pgbaton.contracts.fleet.HistorySample;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Client for the monitor service: cluster status, events, history and the audit log.
public final class MonitorClient {

    private static final int AUDIT_PAGE_SIZE = 1_000;
    private static final int CLUSTER_PAGE_SIZE = 1_000;
    private static final String LINK = "/api/v1/session/link";

    private final ServiceClient service;

    public MonitorClient(ServiceAddresses addresses, ServiceLogin login) {
        this.service = new ServiceClient(addresses, login);
    }

    public void requireReady() {
        service.requireReady();
    }

    /// Returns the security warnings that the service has sent with its responses so far.
    public List<String> warnings() {
        return service.warnings();
    }

    private record LoginCode(String code) {}

    /// Returns a single-use link that logs a browser in as the caller. It expires within minutes and works only on
    /// the instance that issued it. The argument is the web UI's public URL, and defaults to the address of this
    /// request.
    public String loginLink(Optional<String> webUrl) {
        ServiceResponse response = service.post(LINK, Map.of()).orThrow();
        String base = webUrl.orElseGet(
                () -> response.from().substring(0, response.from().length() - LINK.length()));
        return base.replaceFirst("/$", "") + "/login#code="
                + response.as(LoginCode.class).code();
    }

    /// An open finding. Older monitors omit `advice`.
    public record ListedFinding(
            ClusterId cluster,
            String finding,
            Severity severity,
            String details,
            @Nullable String advice) {}

    /// Returns up to 10,000 open findings.
    public List<ListedFinding> findings(Optional<ClusterId> cluster) {
        return List.of(service.get(
                "/api/v1/findings?limit=10000"
                        + cluster.map(name -> "&cluster=" + name).orElse(""),
                ListedFinding[].class));
    }

    public PartialList<ClusterStatus> fleet() {
        return clusters(ClusterStatus.class);
    }

    /// Returns the names of all clusters, including those whose status is otherwise unreadable.
    public List<ClusterId> names() {
        return clusters(Named.class).all().stream().map(Named::cluster).toList();
    }

    /// Fetches all pages.
    private <T> PartialList<T> clusters(Class<T> type) {
        return service.pages("/api/v1/clusters?limit=" + CLUSTER_PAGE_SIZE, Integer.MAX_VALUE, type);
    }

    private record Named(ClusterId cluster) {}

    public ClusterStatus cluster(ClusterId cluster) {
        return service.get("/api/v1/clusters/" + cluster, ClusterStatus.class);
    }

    /// Returns one cluster as a list, so that an unreadable status does not fail the whole command.
    public PartialList<ClusterStatus> only(ClusterId cluster) {
        ServiceResponse response = service.get("/api/v1/clusters/" + cluster);
        if (response.status() == 404 && wasRemoved(cluster)) {
            return new PartialList<>(List.of(), List.of());
        }
        response.orThrow();
        try {
            return new PartialList<>(List.of(response.as(ClusterStatus.class)), List.of());
        } catch (CommandFailed e) {
            return new PartialList<>(List.of(), List.of(new PartialList.Unreadable(cluster.name(), e.line())));
        }
    }

    /// A removed cluster has no status, but keeps its events.
    private boolean wasRemoved(ClusterId cluster) {
        String kind = EventKind.CLUSTER_REMOVED.wireName();
        ServiceResponse response = service.get("/api/v1/events?"
                + new EventFilter(Optional.of(cluster), Optional.empty(), Optional.of(kind), 1).query());
        return response.status() == 200
                && response.each(ClusterEvent.class).all().stream()
                        .anyMatch(event -> event.subject().kind().equals(kind));
    }

    /// Returns matching events, newest first.
    public PartialList<ClusterEvent> events(EventFilter filter) {
        return service.get("/api/v1/events?" + filter.query()).orThrow().each(ClusterEvent.class);
    }

    /// Returns matching samples, oldest first.
    public List<HistorySample> history(HistoryFilter filter) {
        return List.of(service.get("/api/v1/history?" + filter.query(), HistorySample[].class));
    }

    public List<AuditEntry> newestAudit(int limit) {
        return audit("limit=" + limit);
    }

    /// Returns the next entries after a position, oldest first, or an empty list at the end.
    public List<AuditEntry> auditAfter(long position) {
        return audit("after=" + position + "&limit=" + AUDIT_PAGE_SIZE);
    }

    private List<AuditEntry> audit(String query) {
        return List.of(service.get("/api/v1/audit?" + query, AuditEntry[].class));
    }

    /// Deletes samples for a few seconds. The response indicates whether any remain.
    public HistoryCleanup.Done cleanUp(HistoryCleanup wanted) {
        return service.post("/api/v1/history/cleanup", wanted, HistoryCleanup.Done.class);
    }

    /// Selects the samples since `from`, for one standby or for all.
    public record HistoryFilter(ClusterId cluster, Optional<NodeId> node, Instant from) {

        public static final int MAX_SAMPLES = 50_000;

        String query() {
            return "cluster=" + cluster + node.map(id -> "&node=" + id).orElse("") + "&from=" + from + "&limit="
                    + MAX_SAMPLES;
        }
    }

    /// Selects events. An empty component matches everything.
    public record EventFilter(Optional<ClusterId> cluster, Optional<NodeId> node, Optional<String> kind, int limit) {

        String query() {
            List<String> terms = new ArrayList<>();
            cluster.ifPresent(name -> terms.add("cluster=" + name));
            node.ifPresent(id -> terms.add("node=" + id));
            kind.ifPresent(name -> terms.add("event=" + URLEncoder.encode(name, StandardCharsets.UTF_8)));
            terms.add("limit=" + limit);
            return String.join("&", terms);
        }
    }
}
