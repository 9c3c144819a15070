package io.pgbaton.agent.report;

import io.pgbaton.agent.health.Observation;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.id.NodeId;
import io.pgbaton.contracts.report.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Detects standbys that connect to or disconnect from a primary. Other replication clients, such as backups,
/// `pg_receivewal` and subscribers, are ignored.
public final class ChildNodes {

    /// The `application_name` of a base backup's connections.
    public static final String BACKUP = "pgbaton-backup";

    private static final String STREAMING_SUFFIX = ":streaming";

    private static final int MAX_OTHER_CLIENTS = 32;

    private final Set<String> everSeen = new HashSet<>();
    private Set<String> attached = Set.of();
    private boolean primary;

    record Change(EventKind kind, Events.Content content) {}

    /// Returns the cluster's nodes by name.
    public static Map<String, NodeId> members(ClusterView view) {
        Map<String, NodeId> members = new HashMap<>();
        view.members().forEach(member -> members.put(member.profile().name(), member.node()));
        return members;
    }

    /// Shortens a list of `application_name:state` for a heartbeat. It keeps all members and a limited number of
    /// other clients. A last entry such as `(3 more):omitted` counts the rest.
    static List<String> abbreviated(List<String> attached, ClusterView view) {
        if (attached.size() <= MAX_OTHER_CLIENTS) {
            return attached;
        }
        Set<String> members = members(view).keySet();
        List<String> kept = new ArrayList<>();
        int others = 0;
        for (String client : attached) {
            boolean member = members.contains(client.substring(0, client.lastIndexOf(':')));
            others += member ? 0 : 1;
            if (member || others <= MAX_OTHER_CLIENTS) {
                kept.add(client);
            }
        }
        if (others > MAX_OTHER_CLIENTS) {
            kept.add("(" + (others - MAX_OTHER_CLIENTS) + " more):omitted");
        }
        return kept;
    }

    /// Returns the changes since the last observation. The first observation of a new primary yields none.
    /// `members` is keyed by node name, which WAL receivers use as their `application_name`.
    List<Change> compare(Observation observation, Map<String, NodeId> members) {
        if (!observation.runsAs(Role.PRIMARY) || observation.status() == null) {
            primary = false;
            attached = Set.of();
            return List.of();
        }
        Set<String> current = new TreeSet<>();
        for (String child : observation.status().attached()) {
            String name = child.endsWith(STREAMING_SUFFIX)
                    ? child.substring(0, child.length() - STREAMING_SUFFIX.length())
                    : "";
            if (members.containsKey(name)) {
                current.add(name);
            }
        }
        List<Change> changes = primary ? changes(current, members) : List.of();
        primary = true;
        attached = current;
        everSeen.addAll(current);
        return changes;
    }

    /// A node that was removed from the cluster is not reported as disconnected.
    private List<Change> changes(Set<String> current, Map<String, NodeId> members) {
        List<Change> changes = new ArrayList<>();
        new TreeMap<>(members).forEach((child, node) -> {
            Map<String, String> data = Map.of("standby_node", node.toString());
            if (attached.contains(child) && !current.contains(child)) {
                changes.add(change(EventKind.CHILD_NODE_DISCONNECT, child + " disconnected", data));
            } else if (current.contains(child) && !attached.contains(child)) {
                changes.add(
                        everSeen.contains(child)
                                ? change(EventKind.CHILD_NODE_RECONNECT, child + " reconnected", data)
                                : change(EventKind.CHILD_NODE_NEW_CONNECT, child + " connected", data));
            }
        });
        return changes;
    }

    private static Change change(EventKind kind, String description, Map<String, String> data) {
        // The notifier parses the name from this text.
        return new Change(kind, Events.Content.succeeded("standby " + description, data));
    }
}
