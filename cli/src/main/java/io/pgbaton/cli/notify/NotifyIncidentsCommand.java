package io.pgbaton.cli.notify;

import io.pgbaton.cli.client.NotifierClient.OpenIncident;
import io.pgbaton.cli.client.PartialList;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Colour;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton notify incidents`: what is wrong, and who has taken it on.
@Command(
        name = "incidents",
        description =
                "Shows what is wrong in the fleet, newest first, or takes one of these on: that ends its escalation.",
        footer = {
            "",
            "Examples:",
            "  pgbaton notify incidents",
            "  pgbaton notify incidents --acknowledge inc_5269f10d3a77497440487d1a29d08222"
        })
public final class NotifyIncidentsCommand implements Verb {

    private final Session session;

    @Option(names = "--all", description = "those that are over, too")
    private boolean all;

    @Option(names = "--acknowledge", paramLabel = "ID", description = "you take this one on")
    private @Nullable String taken;

    @Option(names = "--resolve", paramLabel = "ID", description = "this one is over, though no event says so")
    private @Nullable String over;

    public NotifyIncidentsCommand(Session session) {
        this.session = session;
    }

    @Override
    public ExitCode call() {
        if (taken != null && over != null) {
            throw CommandFailed.badConfig("--acknowledge and --resolve exclude each other: give one of them");
        }
        if (over != null) {
            session.notifier().resolve(over, session.operator());
            session.result(session.operator() + " says that " + over + " is over");
            return ExitCode.SUCCESS;
        }
        if (taken != null) {
            session.notifier().acknowledge(taken, session.operator());
            session.result(session.operator() + " takes " + taken + " on");
            return ExitCode.SUCCESS;
        }
        Table table = new Table("ID", "Cluster", "What", "About", "Status", "Times", "Since", "Details");
        PartialList<OpenIncident> incidents = session.notifier().incidents(all);
        incidents.odd().forEach(odd -> session.progress("an incident of " + odd.line()));
        for (OpenIncident each : incidents.all()) {
            table.row(
                    each.status().equals("open") ? Colour.BAD : Colour.NONE,
                    List.of(
                            each.id(),
                            each.cluster(),
                            each.what(),
                            Objects.requireNonNullElse(each.about(), ""),
                            each.status(),
                            Integer.toString(each.times()),
                            session.screen().times().second(each.since()),
                            each.details()));
        }
        table.print(session.screen().out(), session.screen().terminal());
        return ExitCode.SUCCESS;
    }
}
