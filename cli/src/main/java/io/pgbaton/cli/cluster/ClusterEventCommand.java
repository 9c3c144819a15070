package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.MonitorClient;
import io.pgbaton.cli.client.PartialList;
import io.pgbaton.cli.option.NumberRange;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.JsonText;
import io.pgbaton.cli.session.ClusterChoice;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.EventKind;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.fleet.NodeStatus;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import java.io.PrintWriter;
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
    private static final int MOST = 10_000;

    private static final int USUAL = 20;

    private final Session session;

    @Mixin
    private ClusterChoice cluster = new ClusterChoice();

    @Option(names = "--node-id", paramLabel = "N", description = "Show only events of the node with this ID")
    private @Nullable Integer nodeId;

    @Option(names = "--node-name", paramLabel = "NAME", description = "Show only events of the node with this name")
    private @Nullable String nodeName;

    @Option(names = "--event", paramLabel = "NAME", description = "Show only events of this type (repmgr's event names are accepted)")
    private @Nullable String kind;

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of events (default: " + USUAL + ")")
    private @Nullable Integer limit;

    @Option(names = "--all", description = "Show all events, up to " + MOST)
    private boolean all;

    @Option(names = "--compact", description = "Omit the details column")
    private boolean compact;

    @ArgGroup
    private Form form = new Form();

    static final class Form {
        @Option(names = "--csv", description = "Print repmgr-compatible CSV: node ID, name, event, t or f, local time")
        boolean csv;

        @Option(names = "--json", description = "Print the events as JSON")
        boolean json;
    }

    public ClusterEventCommand(Session session) {
        this.session = session;
    }

    @Override
    public List<ExitCode> endings() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call() {
        if (limit != null && all) {
            throw CommandFailed.badConfig("--limit " + limit + " and --all cannot be used together");
        }
        int most = NumberRange.within("--limit", all ? MOST : Objects.requireNonNullElse(limit, USUAL), 1, MOST);
        MonitorClient monitor = session.monitor();
        Optional<ClusterId> meant = cluster.orFleet(session);
        // Events carry only node IDs, so node names come from the cluster status.
        PartialList<ClusterStatus> answered = meant.map(monitor::only).orElseGet(monitor::fleet);
        List<ClusterStatus> fleet = answered.all();
        answered.odd().forEach(odd -> session.progress(odd.line()));
        PartialList<ClusterEvent> events = monitor.events(new MonitorClient.EventFilter(
                meant.or(() -> onlyClusterWithNode(fleet)),
                node(fleet),
                Optional.ofNullable(kind).map(ClusterEventCommand::wireName),
                most));
        events.odd().forEach(odd -> session.progress("skipped an event of " + odd.line()));
        print(new EventRows(fleet, session.screen().times()), events.all());
        return events.odd().isEmpty() ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }

    private void print(EventRows rows, List<ClusterEvent> events) {
        PrintWriter out = session.screen().out();
        if (form.json) {
            out.println(JsonText.of(events));
        } else if (form.csv) {
            events.forEach(event -> out.println(rows.csv(event)));
        } else {
            rows.table(events, compact).print(out, session.screen().terminal());
        }
    }

    private Optional<NodeId> node(List<ClusterStatus> fleet) {
        if (nodeId != null) {
            return Optional.of(Session.onlyNumber(nodeId, nodeName));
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
