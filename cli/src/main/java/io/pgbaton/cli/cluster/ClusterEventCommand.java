package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.MonitorClient;
import io.pgbaton.cli.client.PartialList;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.ClusterSelector;
import io.pgbaton.cli.session.NumberRange;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton cluster event`: lists events, newest first.
@Command(
        name = "event",
        aliases = "events",
        description = "Shows events, newest first: failovers, promotions, rejoins, and refusals with their reasons.",
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster event                              The last 20 events of all clusters",
            "  pgbaton cluster event orders --limit 50",
            "  pgbaton cluster event --event failover_promote     Promotions during failovers",
            "  pgbaton cluster event --json                       All fields, with times in UTC"
        })
public final class ClusterEventCommand implements Verb {

    /// More than a terminal or script needs at once. Older events can be queried in the history database.
    private static final int MAX_LIMIT = 10_000;

    private static final int DEFAULT_LIMIT = 20;

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Option(names = "--node-id", paramLabel = "N", description = "Show only events of the node with this ID")
    private @Nullable Integer nodeId;

    @Option(names = "--node-name", paramLabel = "NAME", description = "Show only events of the node with this name")
    private @Nullable String nodeName;

    @Option(
            names = "--event",
            paramLabel = "NAME",
            description = "Show only events of this type (repmgr's event names are accepted)")
    private @Nullable String kind;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Maximum number of events (default: " + DEFAULT_LIMIT + ")")
    private @Nullable Integer limit;

    @Option(names = "--all", description = "Show all events, up to " + MAX_LIMIT)
    private boolean all;

    @Option(names = "--compact", description = "Omit the details column")
    private boolean compact;

    @ArgGroup
    private Format format = new Format();

    static final class Format {
        @Option(names = "--csv", description = "Print repmgr-compatible CSV: node ID, name, event, t or f, local time")
        boolean csv;

        @Option(names = "--json", description = "Print the events as JSON")
        boolean json;
    }

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        if (limit != null && all) {
            throw CommandFailed.badConfig("--limit " + limit + " and --all cannot be used together");
        }
        int effectiveLimit = NumberRange.within(
                "--limit", all ? MAX_LIMIT : Objects.requireNonNullElse(limit, DEFAULT_LIMIT), 1, MAX_LIMIT);
        MonitorClient monitor = session.monitor();
        Optional<ClusterId> clusterId = cluster.optional(session);
        // Events carry only node IDs, so node names come from the cluster status.
        PartialList<ClusterStatus> response = clusterId.map(monitor::only).orElseGet(monitor::fleet);
        List<ClusterStatus> fleet = response.all();
        response.unreadable().forEach(unreadable -> session.progress(unreadable.line()));
        PartialList<ClusterEvent> events = monitor.events(new MonitorClient.EventFilter(
                clusterId.or(() -> onlyClusterWithNode(fleet)),
                node(fleet),
                Optional.ofNullable(kind).map(ClusterEventCommand::wireName),
                effectiveLimit));
        events.unreadable().forEach(unreadable -> session.progress("skipped an event of " + unreadable.line()));
        print(session, new EventRows(fleet, session.screen().times()), events.all());
        if (all && events.all().size() + events.unreadable().size() >= MAX_LIMIT) {
            session.progress("only the newest " + MAX_LIMIT + " events are shown: filter by cluster, node or event");
        }
        return events.unreadable().isEmpty() ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }

    private void print(Session session, EventRows rows, List<ClusterEvent> events) {
        if (format.json) {
            session.printJson(events);
        } else if (format.csv) {
            events.forEach(event -> session.print(rows.csv(event)));
        } else {
            session.print(rows.table(events, compact));
        }
    }

    private Optional<NodeId> node(List<ClusterStatus> fleet) {
        if (nodeId != null) {
            return Optional.of(Session.nodeIdWithoutName(nodeId, nodeName));
        }
        return nodeName == null ? Optional.empty() : Optional.of(nodeNamed(fleet, nodeName));
    }

    /// Returns the only cluster with a node of the requested name. Node IDs alone are ambiguous across clusters.
    private Optional<ClusterId> onlyClusterWithNode(List<ClusterStatus> fleet) {
        List<ClusterId> found = fleet.stream()
                .filter(cluster -> cluster.nodes().stream()
                        .anyMatch(node -> node.profile().name().equals(nodeName)))
                .map(ClusterStatus::cluster)
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private static NodeId nodeNamed(List<ClusterStatus> fleet, String name) {
        List<NodeId> found = fleet.stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .filter(node -> node.profile().name().equals(name))
                .map(NodeStatus::node)
                .distinct()
                .toList();
        if (found.size() == 1) {
            return found.getFirst();
        }
        throw CommandFailed.badConfig(
                found.isEmpty()
                        ? "no node is named \"" + name + "\": run pgbaton cluster show to list the nodes"
                        : "several nodes are named \"" + name + "\": specify the cluster with --cluster");
    }

    /// Translates a repmgr event name. Unknown names pass through, because a later version may have added them.
    private static String wireName(String name) {
        return Arrays.stream(EventKind.values())
                .filter(one -> one.repmgrName().equals(name))
                .findFirst()
                .map(EventKind::wireName)
                .orElse(name);
    }
}
