package io.pgbaton.notifier.incident;

import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.text.PrintableText;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What is wrong with what: the same each time it happens. `what` is an [IncidentKind]'s name, or for what just
/// passes the event's; `about` tells apart what can be wrong several times in one cluster, and is empty where
/// it cannot.
public record IncidentKey(ClusterId cluster, String what, String about) {

    /// Of one alert for many incidents in the fleet at once.
    public static final IncidentKey MANY = new IncidentKey(ClusterId.FLEET, "many_incidents", "");

    private static final String WHAT = "incident_what";
    private static final String ABOUT = "incident_about";
    private static final int LONGEST = 120;
    private static final Pattern STANDBY = Pattern.compile("standby (\\S+) .*");

    public IncidentKey {
        about = PrintableText.shortened(about, LONGEST);
    }

    static IncidentKey of(IncidentKind kind, ClusterEvent event) {
        String about = switch (kind) {
            case PRIMARY_LOST, NO_SYNCHRONOUS_STANDBY -> "";
            case NODE_DOWN -> node(event);
            case STANDBY_DETACHED -> standby(event);
            case SERVER_DEGRADED ->
                String.join("/", node(event), fact(event, "reason"), fact(event, "slot"))
                        .replaceFirst("/+$", "");
            case FINDING ->
                String.join("/", fact(event, "finding"), node(event), fact(event, "thing"))
                        .replaceFirst("/+$", "");
        };
        return new IncidentKey(event.cluster(), kind.wireName(), about);
    }

    static IncidentKey passing(ClusterEvent event) {
        return new IncidentKey(event.cluster(), event.subject().kind(), node(event));
    }

    /// The one that an event names.
    static IncidentKey named(ClusterEvent event) {
        return new IncidentKey(event.cluster(), fact(event, WHAT), fact(event, ABOUT));
    }

    /// Of `about`, between its slashes.
    String part(int index) {
        String[] parts = about.split("/", -1);
        return index < parts.length ? parts[index] : "";
    }

    /// How an event names it.
    public Map<String, String> facts() {
        return Map.of(WHAT, what, ABOUT, about);
    }

    static String node(ClusterEvent event) {
        NodeId node = event.subject().node();
        return node == null ? "" : node.toString();
    }

    static String fact(ClusterEvent event, String name) {
        return event.outcome().data().getOrDefault(name, "");
    }

    /// The event is the upstream's; the standby's name stands in its sentence only.
    private static String standby(ClusterEvent event) {
        Matcher named = STANDBY.matcher(event.outcome().details());
        return named.matches() ? named.group(1) : "";
    }

    /// For receivers that know an incident again by a text: `orders/node_down/2`. At most 250 characters.
    public String text() {
        return cluster + "/" + PrintableText.shortened(what, 60) + (about.isEmpty() ? "" : "/" + about);
    }

    @Override
    public String toString() {
        return text();
    }
}
