package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.PartialList;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.cli.session.WatchLoop;
import io.pgbaton.contracts.fleet.ClusterStatus;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `pgbaton fleet watch`: a continuously refreshed `fleet show`.
@Command(
        name = "watch",
        description = {
            "Shows one line per cluster, least healthy first, and refreshes until you press Ctrl-C.",
            "If the monitor service becomes unavailable, an error is shown above the last result."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton fleet watch --limit 40    Show the 40 least healthy clusters",
            "  pgbaton fleet watch --sick --interval 5s"
        })
public final class FleetWatchCommand implements Verb {

    @Mixin
    private FleetSelection selection = new FleetSelection();

    @Mixin
    private WatchLoop watchLoop = new WatchLoop();

    @Override
    public ExitCode call(Session session) {
        return watchLoop.run(session.screen(), out -> draw(session, out));
    }

    private void draw(Session session, PrintWriter out) {
        PartialList<ClusterStatus> selected = selection.filter(session.monitor().fleet());
        out.println(FleetSelection.summary(selected));
        out.println();
        FleetRows.table(selection.sortAndLimit(selected))
                .print(out, session.screen().terminal());
    }
}
