package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.MonitorClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.ClusterSelector;
import io.pgbaton.cli.session.NumberRange;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.fleet.HistoryCleanup;
import io.pgbaton.contracts.id.ClusterId;
import io.pgbaton.contracts.id.NodeId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton cluster cleanup`: deletes old samples from the history database.
@Command(
        name = "cleanup",
        description = {
            "Deletes a cluster's monitoring samples from the history database (repmgr.monitoring_history). Events are kept.",
            "This is rarely needed: the monitor service automatically deletes samples older than pgbaton.history.keep "
                    + "(default: 30 days)."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster cleanup orders --keep-history 7 --dry-run",
            "  pgbaton cluster cleanup orders --node-id 3             Delete all samples of one standby"
        })
public final class ClusterCleanupCommand implements Verb {

    /// Each call takes a few seconds.
    private static final int MAX_CALLS = 1_000;

    /// A hundred years, in days.
    private static final int MAX_KEEP_DAYS = 36_500;

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Option(
            names = {"-k", "--keep-history"},
            paramLabel = "DAYS",
            description = "Keep samples newer than this (default: 0, delete all)")
    private int keepDays;

    @Option(names = "--node-id", paramLabel = "N", description = "Delete only the samples of this standby")
    private @Nullable Integer nodeId;

    @Option(names = "--dry-run", description = "Count the samples without deleting them")
    private boolean dryRun;

    @Option(names = "--json", description = "Print the result as JSON")
    private boolean json;

    @Override
    public ExitCode call(Session session) {
        NumberRange.within("--keep-history", keepDays, 0, MAX_KEEP_DAYS);
        ClusterId clusterId = cluster.required(session);
        NodeId node = nodeId == null ? null : Session.parseNode("--node-id", nodeId);
        HistoryCleanup.Asked asked = new HistoryCleanup.Asked(session.operator(), dryRun);
        MonitorClient monitor = session.monitor();
        long samples = 0;
        for (int call = 0; call < MAX_CALLS; call++) {
            HistoryCleanup.Done done = monitor.cleanUp(new HistoryCleanup(clusterId, node, keepDays, asked, samples));
            samples += done.samples();
            if (done.complete()) {
                printResult(session, clusterId, samples);
                return ExitCode.SUCCESS;
            }
            session.progress(samples + " samples deleted");
        }
        throw new CommandFailed(
                ExitCode.CONNECTION,
                samples + " samples of " + clusterId + " deleted, but more remain: run the command again");
    }

    record Cleaned(long samples, boolean dryRun) {}

    private void printResult(Session session, ClusterId cluster, long samples) {
        if (json) {
            session.printJson(new Cleaned(samples, dryRun));
            return;
        }
        session.print(
                dryRun
                        ? samples + " samples of " + cluster + " would be deleted\ndry run: nothing was changed"
                        : "done: " + samples + " samples of " + cluster + " deleted");
    }
}
