package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.MonitorClient;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Terminal;
import io.pgbaton.cli.session.ClusterSelector;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.cli.session.WatchLoop;
import io.pgbaton.contracts.ClusterEvent;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `pgbaton cluster watch`: continuously shows the topology, issues and recent events.
@Command(
        name = "watch",
        description = {
            "Continuously shows the topology, issues and recent events of a cluster. Press Ctrl-C to stop.",
            "If the monitor service is unavailable, an error appears above the last known state."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster watch orders",
            "  pgbaton cluster watch orders --interval 10s --count 6 > minute.txt"
        })
public final class ClusterWatchCommand implements Verb {

    private static final int EVENTS = 8;

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Mixin
    private WatchLoop watchLoop = new WatchLoop();

    @Override
    public ExitCode call(Session session) {
        ClusterId clusterId = cluster.required(session);
        return watchLoop.run(session.screen(), out -> draw(session, clusterId, out));
    }

    private void draw(Session session, ClusterId clusterId, PrintWriter out) {
        MonitorClient monitor = session.monitor();
        ClusterStatus status = monitor.cluster(clusterId);
        List<ClusterEvent> events = monitor.events(new MonitorClient.EventFilter(
                        Optional.of(clusterId), Optional.empty(), Optional.empty(), EVENTS))
                .all();
        Terminal terminal = session.screen().terminal();
        new TopologyText(out, terminal).print(status);
        out.println();
        ClusterIssues.of(status).forEach(issue -> out.println("  - " + issue));
        if (!ClusterIssues.of(status).isEmpty()) {
            out.println();
        }
        new EventRows(List.of(status), session.screen().times())
                .table(events, false)
                .print(out, terminal);
    }
}
