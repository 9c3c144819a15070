package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.FailoverClient;
import io.pgbaton.cli.client.MonitorClient;
import io.pgbaton.cli.client.PartialList;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.session.ClusterSelector;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.decision.ClusterView;
import io.pgbaton.contracts.fleet.ClusterStatus;
import io.pgbaton.contracts.id.ClusterId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton service status`: shows whether automatic failover is enabled for each cluster.
@Command(
        name = "status",
        description = {
            "Shows whether automatic failover is on, blocked or paused, who paused it and until when, the time of the last "
                    + "failover, and the synchronous standbys. Shows all clusters if none is specified.",
            "Also reports each cluster's current obstacle, missing or unsafe Kafka topics, and clusters that no failover service manages."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton service status",
            "  pgbaton service status orders --csv    One line per node, in repmgr's format"
        })
public final class ServiceStatusCommand implements Verb {

    @Mixin
    private ClusterSelector cluster = new ClusterSelector();

    @Option(names = "--compact", description = "Omit the reason, the last failover and the synchronous standbys")
    private boolean compact;

    @Option(
            names = "--detail",
            hidden = true,
            description = "Accepted for repmgr compatibility; cluster show lists location and priority")
    private boolean detail;

    @ArgGroup
    private Format format = new Format();

    static final class Format {
        @Option(
                names = "--csv",
                description =
                        "Print one line per node in repmgr's CSV format, prefixed with the cluster name if all clusters are shown")
        boolean csv;

        @Option(names = "--json", description = "Print the current cluster views as JSON")
        boolean json;
    }

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        Optional<ClusterId> clusterId = cluster.optional(session);
        FailoverClient failover = session.failover();
        FailoverClient.KafkaReport bus = failover.kafkaReport();
        try {
            return printViews(session, failover, clusterId) && bus.problems().isEmpty()
                    ? ExitCode.SUCCESS
                    : ExitCode.ISSUES_FOUND;
        } finally {
            // Print these after a failure too: data loss in Kafka explains why a cluster is unknown.
            bus.problems().forEach(session::progress);
            bus.warnings().forEach(warning -> session.progress("warning: " + warning));
        }
    }

    /// Returns whether every requested view was printed, and there is no fault that fails the command.
    private boolean printViews(Session session, FailoverClient failover, Optional<ClusterId> clusterId) {
        CurrentStatuses current = CurrentStatuses.read(session, clusterId);
        PartialList<ClusterView> response = clusterId
                .map(one -> current.isUnregistered(one) ? failover.viewOrEmpty(one) : failover.view(one))
                .map(view -> new PartialList<>(List.of(view), List.of()))
                .orElseGet(() -> failover.views(session.monitor().names(), current::isUnregistered));
        List<ClusterView> views = response.all();
        response.unreadable().forEach(unreadable -> session.progress(unreadable.line()));
        boolean complete = response.unreadable().isEmpty();
        if (detail) {
            session.progress("--detail is ignored: pgbaton cluster show lists location and priority");
        }
        Collection<ClusterStatus> statuses = current.statuses().values();
        if (!format.csv && !format.json) {
            session.print(table(session, response, current));
            current.printObstacles(session);
            return complete && statuses.stream().noneMatch(ServiceRows::hasFault);
        }
        if (format.csv) {
            complete &= csv(session, views, clusterId.isEmpty());
        } else {
            session.printJson(views);
        }
        // Programs read these formats during an incident, so a cluster's own fault must not fail the command.
        statuses.stream()
                .filter(ServiceRows::hasFault)
                .forEach(status -> ClusterIssues.obstacle(status).ifPresent(session::progress));
        return complete && statuses.stream().noneMatch(ServiceRows::lacksControlPlane);
    }

    /// Returns whether every cluster's status was readable.
    private boolean csv(Session session, List<ClusterView> views, boolean namesClusters) {
        MonitorClient monitor = session.monitor();
        boolean complete = true;
        for (ClusterView view : views) {
            String first = namesClusters ? view.cluster() + "," : "";
            PartialList<ClusterStatus> status = monitor.only(view.cluster());
            status.unreadable().forEach(unreadable -> session.progress(unreadable.line()));
            complete &= status.unreadable().isEmpty();
            status.all().stream()
                    .flatMap(cluster -> ServiceRows.csv(cluster, view).stream())
                    .forEach(line -> session.print(first + line));
        }
        return complete;
    }

    private Table table(Session session, PartialList<ClusterView> views, CurrentStatuses current) {
        List<String> names = ServiceRows.COLUMNS.stream().filter(this::isShown).toList();
        Table table = new Table(names.toArray(String[]::new));
        for (PartialList.Unreadable unreadable : views.unreadable()) {
            table.row(
                    Color.BAD,
                    names.stream()
                            .map(name -> name.equals("Cluster") ? unreadable.cluster() : "?")
                            .toList());
        }
        for (ClusterView view : views.all()) {
            Optional<ClusterStatus> status = current.of(view.cluster());
            Map<String, String> cells =
                    ServiceRows.cells(view, status, session.screen().times());
            table.row(
                    view.policy().paused().isPresent()
                                    || status.map(ClusterStatus::obstacle).isPresent()
                            ? Color.WARNING
                            : Color.NONE,
                    names.stream().map(name -> cells.getOrDefault(name, "")).toList());
        }
        return table;
    }

    private boolean isShown(String name) {
        return !compact || !ServiceRows.DETAIL_COLUMNS.contains(name);
    }
}
