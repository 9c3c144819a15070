package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.MonitorClient;
import io.pgbaton.cli.client.PartialList;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton cluster show`: lists the nodes and issues of one cluster or of all clusters.
@Command(
        name = "show",
        description = {
            "Shows the nodes of one cluster or of all clusters, and lists any issues.",
            "Status markers: * running primary, (blank) running standby, ! role differs from the registered role, ? unreachable or unknown, "
                    + "- failed."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton cluster show                   All clusters",
            "  pgbaton cluster show orders --compact  One cluster, without connection strings",
            "  pgbaton cluster show orders --csv      node_id,availability,recovery, as in repmgr",
            "  pgbaton cluster show --json            Machine-readable output"
        })
public final class ClusterShowCommand implements Verb {

    @Parameters(
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Cluster name (default: from the configuration file, otherwise all clusters)")
    private @Nullable String cluster;

    @Option(names = "--all", description = "Show all clusters, even if the configuration file names one")
    private boolean all;

    @Option(names = "--compact", description = "Use short headings and omit connection strings and versions")
    private boolean compact;

    @ArgGroup
    private Format format = new Format();

    static final class Format {
        @Option(
                names = "--csv",
                description =
                        "Print node_id,availability,recovery, prefixed with the cluster name if all clusters are shown")
        boolean csv;

        @Option(names = "--json", description = "Print the status as JSON")
        boolean json;
    }

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        Optional<ClusterId> chosen = chosen(session);
        MonitorClient monitor = session.monitor();
        ExitCode exitCode = chosen.isPresent()
                ? showOne(session, monitor.cluster(chosen.get()))
                : showFleet(session, monitor.fleet());
        monitor.warnings().forEach(warning -> session.progress("warning: " + warning));
        return exitCode;
    }

    private Optional<ClusterId> chosen(Session session) {
        if (all) {
            if (cluster != null) {
                throw CommandFailed.badConfig(cluster + " and --all cannot be used together");
            }
            return Optional.empty();
        }
        return cluster == null ? session.cluster() : Optional.of(session.clusterArgument(cluster));
    }

    private ExitCode showOne(Session session, ClusterStatus status) {
        if (format.json) {
            session.printJson(status);
        } else if (format.csv) {
            ClusterRows.csv(status).forEach(session::print);
        } else {
            printTable(session, List.of(status));
            session.printIssues(ClusterIssues.of(status));
        }
        return exitCodeFor(List.of(status));
    }

    private ExitCode showFleet(Session session, PartialList<ClusterStatus> response) {
        List<ClusterStatus> fleet = response.all();
        response.unreadable().forEach(unreadable -> session.progress(unreadable.line()));
        if (format.json) {
            session.printJson(fleet);
        } else if (format.csv) {
            fleet.forEach(
                    status -> ClusterRows.csv(status).forEach(line -> session.print(status.cluster() + "," + line)));
        } else {
            printTable(session, fleet);
            session.printIssues(fleet.stream()
                    .flatMap(status -> prefixedIssues(status).stream())
                    .toList());
        }
        return response.unreadable().isEmpty() ? exitCodeFor(fleet) : ExitCode.ISSUES_FOUND;
    }

    private void printTable(Session session, List<ClusterStatus> clusters) {
        session.print(ClusterRows.table(clusters, compact));
        if (!session.isTerse()) {
            clusters.forEach(status -> status.nodes().stream()
                    .filter(node -> !node.notes().isEmpty())
                    .forEach(node -> session.print(
                            "NOTE: " + status.cluster() + "/" + node.profile().name() + ": " + node.notes())));
            clusters.forEach(status -> ClusterIssues.obstacle(status).ifPresent(session::print));
        }
    }

    private static List<String> prefixedIssues(ClusterStatus status) {
        return ClusterIssues.of(status).stream()
                .map(issue -> status.cluster() + ": " + issue)
                .toList();
    }

    private static ExitCode exitCodeFor(List<ClusterStatus> clusters) {
        return clusters.stream().allMatch(status -> ClusterIssues.of(status).isEmpty())
                ? ExitCode.SUCCESS
                : ExitCode.ISSUES_FOUND;
    }
}
