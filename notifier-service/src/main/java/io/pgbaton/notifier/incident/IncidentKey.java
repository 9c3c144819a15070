package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.text.PrintableText;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Identifies a recurring problem. `what` is the name of an [IncidentKind], or the event type for a one-off event.
/// `about` distinguishes several instances in one cluster, and is empty if there can be only one.
public record IncidentKey(ClusterId cluster, String what, String about) {

    /// The key of a grouped alert that covers many incidents.
    public static final IncidentKey MANY = new IncidentKey(ClusterId.FLEET, "many_incidents", "");

    public static final IncidentKey KAFKA =
            new IncidentKey(ClusterId.FLEET, IncidentKind.KAFKA_UNREACHABLE.wireName(), "");

    private static final String WHAT = "incident_what";
    private static final String ABOUT = "incident_about";
    private static final int MAX_ABOUT_LENGTH = 120;

    /// Matches the details text of the agent's `child_node_*` events.
    private static final Pattern STANDBY = Pattern.compile("standby (\\S+) .*");

    public IncidentKey {
        about = PrintableText.shortened(about, MAX_ABOUT_LENGTH);
    }

    static IncidentKey of(IncidentKind kind, ClusterEvent event) {
        String about = switch (kind) {
            case PRIMARY_LOST, NO_SYNCHRONOUS_STANDBY, KAFKA_UNREACHABLE -> "";
            case NODE_DOWN -> node(event);
            case STANDBY_DETACHED -> standby(event);
            case SERVER_DEGRADED ->
                String.join("/", node(event), dataField(event, "reason"), dataField(event, "slot"))
                        .replaceFirst("/+$", "");
            case FINDING ->
                String.join("/", dataField(event, "finding"), node(event), dataField(event, "thing"))
                        .replaceFirst("/+$", "");
        };
        return new IncidentKey(event.cluster(), kind.wireName(), about);
    }

    static IncidentKey ofOneOffEvent(ClusterEvent event) {
        return new IncidentKey(event.cluster(), event.subject().kind(), node(event));
    }

    /// Returns the key that an acknowledgment or resolution event references.
    static IncidentKey named(ClusterEvent event) {
        return new IncidentKey(event.cluster(), dataField(event, WHAT), dataField(event, ABOUT));
    }

    /// Returns a slash-separated segment of `about`.
    String segment(int index) {
        String[] parts = about.split("/", -1);
        return index < parts.length ? parts[index] : "";
    }

    /// Returns the data fields with which an event references this key.
    public Map<String, String> toEventData() {
        return Map.of(WHAT, what, ABOUT, about);
    }

    static String node(ClusterEvent event) {
        NodeId node = event.subject().node();
        return node == null ? "" : node.toString();
    }

    static String dataField(ClusterEvent event, String name) {
        return event.outcome().data().getOrDefault(name, "");
    }

    /// The upstream emits the event, and the standby's name appears only in its details text.
    private static String standby(ClusterEvent event) {
        Matcher named = STANDBY.matcher(event.outcome().details());
        return named.matches() ? named.group(1) : "";
    }

    /// Returns a deduplication key of at most 250 characters, such as `orders/node_down/2`.
    public String text() {
        return cluster + "/" + PrintableText.shortened(what, 60) + (about.isEmpty() ? "" : "/" + about);
    }

    @Override
    public String toString() {
        return text();
    }
}
