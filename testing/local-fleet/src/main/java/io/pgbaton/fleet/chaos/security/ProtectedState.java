package io.pgbaton.fleet.chaos.security;

import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.contracts.report.NodeProfile;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.access.MonitorApi;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.sink.ReceivedMessage;
import io.pgbaton.fleet.sink.SinkInbox;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The state that an attack must not change: the primary and term, the phase, the node addresses, the server
/// settings and the set of clusters.
record ProtectedState(ClusterView view, Map<String, String> settings, Set<String> clusters) {

    private static final List<String> FILES = List.of("postgresql.auto.conf", "postgresql.conf", "pg_hba.conf");

    static ProtectedState of(Fleet fleet, ClusterPlan cluster) {
        Map<String, String> settings = new HashMap<>();
        for (NodePlan node : cluster.nodes()) {
            for (String file : FILES) {
                settings.put(node.label() + " " + file, read(fleet, node, file));
            }
        }
        return new ProtectedState(
                new FailoverApi(fleet.login()).view(cluster.name()),
                settings,
                new MonitorApi(fleet.login())
                        .clusters().stream()
                                .map(status -> status.cluster().name())
                                .collect(Collectors.toCollection(TreeSet::new)));
    }

    private static String read(Fleet fleet, NodePlan node, String file) {
        try {
            return Files.readString(fleet.folder().dataDirectory(node).resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the settings of " + node.label(), e);
        }
    }

    /// Describes each difference between this snapshot and `after`.
    List<String> changes(ProtectedState after) {
        List<String> changes = new ArrayList<>();
        if (!after.view.term().equals(view.term()) || !after.view.primary().equals(view.primary())) {
            changes.add("the primary was node " + view.primary().orElse(null) + " under term " + view.term()
                    + ", and is node " + after.view.primary().orElse(null) + " under term " + after.view.term());
        }
        if (!after.view.phase().equals(view.phase())) {
            changes.add("the cluster was " + view.phase() + ", and is " + after.view.phase());
        }
        if (after.view.policy().paused().isPresent()) {
            changes.add("automatic failover is paused: " + after.view.policy().paused());
        }
        if (!places(after.view).equals(places(view))) {
            changes.add("the nodes were at " + places(view) + ", and are at " + places(after.view));
        }
        settings.forEach((file, text) -> {
            if (!text.equals(after.settings.get(file))) {
                List<String> before = text.lines().toList();
                changes.add(file + " has new lines: "
                        + after.settings
                                .getOrDefault(file, "")
                                .lines()
                                .filter(line -> !before.contains(line))
                                .toList());
            }
        });
        if (!after.clusters.equals(clusters)) {
            changes.add("the number of clusters changed from " + clusters.size() + " to " + after.clusters.size());
        }
        return changes;
    }

    private static List<NodeProfile.Address> places(ClusterView view) {
        return view.members().stream().map(member -> member.profile().address()).toList();
    }

    /// Returns where `text` is visible to users: monitor events and status, the view, mail and webhooks.
    static List<String> findText(Fleet fleet, ClusterPlan cluster, String text) {
        List<String> places = new ArrayList<>();
        MonitorApi monitor = new MonitorApi(fleet.login());
        if (contains(monitor.events(cluster.name(), 200), text)) {
            places.add("the events of the monitor");
        }
        if (contains(monitor.clusters(), text)) {
            places.add("the monitor's cluster status");
        }
        if (contains(new FailoverApi(fleet.login()).view(cluster.name()), text)) {
            places.add("the view");
        }
        new SinkInbox(fleet.folder().inbox())
                .messages().stream()
                        .filter(message -> message.body().contains(text))
                        .forEach(message -> places.add("a " + message.kind() + ": "
                                + message.envelope().title()));
        return places;
    }

    /// Returns how many mails and webhooks duplicate an earlier one.
    static long repeatedMessages(Fleet fleet) {
        List<ReceivedMessage> all = new SinkInbox(fleet.folder().inbox()).messages();
        return all.size()
                - all.stream()
                        .map(message ->
                                List.of(message.kind(), message.envelope().to(), message.body()))
                        .distinct()
                        .count();
    }

    private static boolean contains(Object response, String text) {
        return new String(JsonCodec.write(response), StandardCharsets.UTF_8).contains(text);
    }
}
