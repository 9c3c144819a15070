package io.pgbaton.cli.fleet;

import io.pgbaton.cli.client.PartialList;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.JsonText;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.fleet.ClusterStatus;
import java.io.PrintWriter;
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

    private final Session session;

    @Mixin
    private FleetSelection selection = new FleetSelection();

    @ArgGroup
    private Form form = new Form();

    static final class Form {
        @Option(names = "--csv", description = "Print CSV: cluster,health,primary,running standbys,standbys,term,max lag")
        boolean csv;

        @Option(names = "--json", description = "Print the full status of each cluster as JSON")
        boolean json;
    }

    public FleetShowCommand(Session session) {
        this.session = session;
    }

    @Override
    public List<ExitCode> endings() {
        return List.of(ExitCode.ISSUES_FOUND);
    }

    @Override
    public ExitCode call() {
        PartialList<ClusterStatus> meant = selection.meant(session.monitor().fleet());
        PartialList<ClusterStatus> shown = selection.shown(meant);
        PrintWriter out = session.screen().out();
        if (form.json) {
            shown.odd().forEach(odd -> session.progress(odd.line()));
            out.println(JsonText.of(shown.all()));
        } else if (form.csv) {
            shown.odd().forEach(odd -> out.println(FleetRows.csv(odd)));
            shown.all().forEach(cluster -> out.println(FleetRows.csv(cluster)));
        } else {
            FleetRows.table(shown).print(out, session.screen().terminal());
            out.println();
            out.println(FleetSelection.counted(meant));
        }
        return FleetSelection.areOk(meant) ? ExitCode.SUCCESS : ExitCode.ISSUES_FOUND;
    }
}
