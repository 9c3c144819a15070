package io.pgbaton.cli.notify;

import io.pgbaton.cli.client.NotifierClient.OpenIncident;
import io.pgbaton.cli.client.PartialList;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton notify incidents`: lists, acknowledges and resolves incidents.
@Command(
        name = "incidents",
        description =
                "Lists open incidents, newest first, or acknowledges or resolves one. Acknowledging an incident stops its escalation.",
        footer = {
            "",
            "Examples:",
            "  pgbaton notify incidents",
            "  pgbaton notify incidents --acknowledge inc_5269f10d3a77497440487d1a29d08222"
        })
public final class NotifyIncidentsCommand implements Verb {

    @Option(names = "--all", description = "Include resolved incidents")
    private boolean all;

    @Option(names = "--acknowledge", paramLabel = "ID", description = "Acknowledge this incident")
    private @Nullable String acknowledgeId;

    @Option(names = "--resolve", paramLabel = "ID", description = "Resolve this incident manually")
    private @Nullable String resolveId;

    @Override
    public ExitCode call(Session session) {
        if (acknowledgeId != null && resolveId != null) {
            throw CommandFailed.badConfig("--acknowledge and --resolve cannot be used together");
        }
        if (resolveId != null) {
            session.notifier().resolve(resolveId, session.operator());
            session.result("incident " + resolveId + " resolved by " + session.operator());
            return ExitCode.SUCCESS;
        }
        if (acknowledgeId != null) {
            session.notifier().acknowledge(acknowledgeId, session.operator());
            session.result("incident " + acknowledgeId + " acknowledged by " + session.operator());
            return ExitCode.SUCCESS;
        }
        Table table = new Table("ID", "Cluster", "Type", "Subject", "Status", "Count", "Since", "Details");
        PartialList<OpenIncident> incidents = session.notifier().incidents(all);
        incidents.unreadable().forEach(unreadable -> session.progress("skipped an incident of " + unreadable.line()));
        for (OpenIncident each : incidents.all()) {
            table.row(
                    each.status().equals("open") ? Color.BAD : Color.NONE,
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
        session.print(table);
        return ExitCode.SUCCESS;
    }
}
