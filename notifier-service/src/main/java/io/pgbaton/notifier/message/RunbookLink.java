package io.pgbaton.notifier.message;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.text.PrintableText;
import java.net.URI;
import java.util.Optional;

/// The page of the manual that describes how to respond to an event. `url` is that page in the web UI.
public record RunbookLink(String page, Optional<URI> url) {

    private static final String EVENTS = "reference/events.md";

    /// `link` is the web UI's page for the event's cluster, if one is configured.
    public static RunbookLink of(ClusterEvent event, Optional<URI> link) {
        String page = "docs/" + event.knownKind().map(kind -> page(kind, event)).orElse(EVENTS);
        return new RunbookLink(
                page, link.map(url -> url.resolve(event.cluster().equals(ClusterId.FLEET) ? page : "../" + page)));
    }

    /// Returns the URL, or else the path in the installation directory.
    public String text() {
        return url.map(URI::toString).orElse(page);
    }

    private static String page(EventKind kind, ClusterEvent event) {
        return switch (kind) {
            case FAILOVER_STARTED, FAILOVER_REFUSED, PROMOTE_ERROR -> "troubleshooting/no-failover.md";
            case FAILOVER_HALTED -> "troubleshooting/cluster-halted.md";
            case FAILOVER_PROMOTE, FAILOVER_ABORTED -> "operations/maintenance.md#after-a-failover";
            case STANDBY_SWITCHOVER, SWITCHOVER_PLANNED -> "operations/switchover.md";
            case SERVER_DOWN, STANDBY_FAILURE, NODE_FENCED, NODE_REJOIN -> "troubleshooting/standby-not-rejoining.md";
            case PRIMARY_AGENT_UNREACHABLE, AGENT_REFUSED -> "troubleshooting/agent-not-starting.md";
            case AGENT_TURNED_AWAY -> "troubleshooting/replication-problems.md#a-server-is-degraded";
            case CHILD_NODE_DISCONNECT, SYNCHRONOUS_DEGRADED, SERVER_DEGRADED, ARCHIVE_GAP ->
                "troubleshooting/replication-problems.md";
            case VIEW_RESTORED, KAFKA_UNREACHABLE, KAFKA_RESTORED -> "troubleshooting/kafka-outage.md";
            case OPERATION_PLANNED, OPERATION_CANCELLED -> "operations/fleet-operations.md#maintenance-windows";
            case OPERATION_FAILED -> "operations/fleet-operations.md#when-an-operation-fails";
            case LOGICAL_SUBSCRIBER_AHEAD -> "operations/logical-replication.md#data-loss-on-postgresql-16";
            case ROLE_HOOK_FAILED -> "operations/role-hooks.md";
            case SIGNATURE_REFUSED -> "troubleshooting/expired-certificates.md#records-are-rejected";
            case REQUEST_REFUSED, REQUEST_FAILED -> "reference/reasons.md";
            case DELIVERY_EXHAUSTED -> "monitoring/notifications.md#failed-deliveries";
            case FINDING_OPENED, FINDING_RESOLVED ->
                "reference/findings.md#"
                        + PrintableText.shortened(event.outcome().data().getOrDefault("finding", ""), 60)
                                .replaceAll("\\W", "");
            default -> kind.isAudited() ? "security/audit-log.md" : EVENTS;
        };
    }
}
