package io.pgbaton.cli.cluster;

import io.pgbaton.cli.client.PartialList;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.fleet.ClusterStatus;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pgbaton fleet show`: summarizes every cluster on one line.
@Command(
        name = "show",
        description = {
            "Shows one line per cluster, least healthy first, followed by the totals.",
            "Exits with status 25 if any selected cluster is unhealthy."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton fleet show                             Show all clusters",
            "  pgbaton fleet show --sick                      Show only unhealthy clusters",
            "  pgbaton fleet show --name 'eu-*' --sort lag    Filter by name, largest lag first",
            "  pgbaton fleet show --json                      Print the full status as JSON"
        })
public final class FleetShowCommand implements Verb {

    @Mixin
    private FleetSelection selection = new FleetSelection();

    @ArgGroup
    private Format format = new Format();

    static final class Format {
        @Option(
                names = "--csv",
                description = "Print CSV: cluster,health,primary,running standbys,standbys,term,max lag")
        boolean csv;

        @Option(names = "--json", description = "Print the full status of each cluster as JSON")
        boolean json;
    }

    @Override
    public List<ExitCode> exitCodes() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call(Session session) {
        PartialList<ClusterStatus> selected = selection.filter(session.monitor().fleet());
        PartialList<ClusterStatus> shown = selection.sortAndLimit(selected);
        if (format.json) {
            shown.unreadable().forEach(unreadable -> session.progress(unreadable.line()));
            session.printJson(shown.all());
        } else if (format.csv) {
            shown.unreadable().forEach(unreadable -> session.print(FleetRows.csv(unreadable)));
            shown.all().forEach(cluster -> session.print(FleetRows.csv(cluster)));
        } else {
            session.print(FleetRows.table(shown));
            session.print("");
            FleetRows.obstacles(shown).forEach(session::print);
            session.print(FleetSelection.summary(selected));
        }
        return FleetSelection.allHealthy(selected) ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }
}
