package io.pgbaton.cli.notify;

import io.pgbaton.cli.client.NotifierClient.LogFilter;
import io.pgbaton.cli.client.NotifierClient.LoggedMessage;
import io.pgbaton.cli.client.PartialList;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.session.NumberRange;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pgbaton notify log`: shows the delivery log.
@Command(
        name = "log",
        description =
                "Shows the delivery log, newest first: each message, its receiver, the number of attempts and the last response.",
        footer = {
            "",
            "Examples:",
            "  pgbaton notify log",
            "  pgbaton notify log --event failover_promote --limit 100",
            "  pgbaton notify log --cluster orders",
            "  pgbaton notify log --state dead --since 2h",
            "  pgbaton notify log --json    Include every attempt, with times in UTC"
        })
public final class NotifyLogCommand implements Verb {

    private static final int MAX_LIMIT = 10_000;

    @Option(names = "--event", paramLabel = "NAME|ID", description = "Filter by event type or event ID")
    private String event = "";

    @Option(
            names = "--state",
            paramLabel = "STATE",
            description = "Filter by state: pending, delivered, dead or withheld")
    private String state = "";

    @Option(names = "--target", paramLabel = "TARGET", description = "Filter by receiver")
    private String target = "";

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Show messages since this time: a duration such as 2h, or a timestamp such as 2026-11-27T03:00")
    private @Nullable String since;

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of messages (default: 20)")
    private int limit = 20;

    @Option(names = "--json", description = "Print the log entries as JSON")
    private boolean json;

    @Override
    public ExitCode call(Session session) {
        LogFilter filter = new LogFilter(
                event,
                session.namedCluster(),
                state,
                target,
                Optional.ofNullable(since).map(NotifyReplayCommand::parseSince));
        PartialList<LoggedMessage> log =
                session.notifier().log(NumberRange.within("--limit", limit, 1, MAX_LIMIT), filter);
        log.unreadable().forEach(unreadable -> session.progress("skipped a message of " + unreadable.line()));
        if (json) {
            session.printJson(log.all());
            return ExitCode.SUCCESS;
        }
        Table table = new Table("ID", "Cluster", "Event", "Target", "State", "Attempts", "Since", "Response");
        log.all().forEach(each -> table.row(color(each.state().state()), cells(session, each)));
        session.print(table);
        return ExitCode.SUCCESS;
    }

    private List<String> cells(Session session, LoggedMessage message) {
        String response =
                message.attempts().isEmpty() ? "" : message.attempts().getLast().reply();
        return List.of(
                message.id(),
                message.about().cluster(),
                message.about().kind(),
                message.addressed().kind() + ":" + message.addressed().target(),
                message.state().state(),
                Integer.toString(message.attempts().size()),
                session.screen().times().second(message.state().since()),
                Objects.requireNonNullElse(message.state().why(), response));
    }

    private static Color color(String state) {
        return switch (state) {
            case "dead" -> Color.BAD;
            case "pending" -> Color.WARNING;
            default -> Color.NONE;
        };
    }
}
