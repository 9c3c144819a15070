package io.pgbaton.cli.notify;

import io.pgbaton.cli.client.NotifierClient.Silence;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.session.PointInTime;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.TimeSpan;
import io.pgbaton.cli.session.Verb;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton notify silence`: creates, lists and ends silences.
@Command(
        name = "silence",
        description = {
            "Temporarily silences notifications to people for the matching clusters. Incidents that are still open when the silence expires are sent then. Receivers that are applications still get every event. Without CLUSTERS, lists the active silences."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton notify silence orders --for 2h --reason \"new disks\"",
            "  pgbaton notify silence \"orders-*\" --from 22:00 --for 4h --reason \"new version\"",
            "  pgbaton notify silence \"test-*\" --for 30d --reason \"test clusters\" --what node_down",
            "  pgbaton notify silence --end ID"
        })
public final class NotifySilenceCommand implements Verb {

    @Parameters(arity = "0..1", paramLabel = "CLUSTERS", description = "Cluster name, or a pattern with * and ?")
    private @Nullable String clusters;

    @Option(
            names = "--for",
            paramLabel = "LENGTH",
            description = "Duration, such as 90s, 30min, 2h or 1d (default: 1h)")
    private @Nullable String duration;

    @Option(names = "--from", paramLabel = "TIME", description = "Start time, such as 22:00 (default: now)")
    private @Nullable String from;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for the silence, shown to other operators")
    private @Nullable String reason;

    @Option(
            names = "--what",
            paramLabel = "NAME",
            description = "Silence only incident or event types that match this pattern, with * and ?")
    private @Nullable String what;

    @Option(names = "--end", paramLabel = "ID", description = "End this silence immediately")
    private @Nullable String endId;

    @Override
    public ExitCode call(Session session) {
        boolean hasCreateOptions = duration != null || from != null || reason != null || what != null;
        if (clusters == null && endId == null && hasCreateOptions) {
            throw CommandFailed.badConfig("no clusters specified: use a name, a pattern, or \"*\" for all clusters");
        }
        if (endId != null && clusters != null) {
            throw CommandFailed.badConfig(clusters + " and --end " + endId + " cannot be used together");
        }
        if (endId != null && hasCreateOptions) {
            throw CommandFailed.badConfig("--end " + endId + " cannot be combined with options that create a silence");
        }
        if (endId != null) {
            session.notifier().endSilence(endId);
            session.result("silence " + endId + " ended");
        } else if (clusters != null) {
            Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            Instant start = from == null ? null : PointInTime.parse("--from", from, now, ZoneId.systemDefault());
            Instant until = (start == null ? now : start)
                    .plus(TimeSpan.parse("--for", Objects.requireNonNullElse(duration, "1h")));
            Silence created = session.notifier()
                    .silence(new Silence(
                            null,
                            clusters,
                            what,
                            start,
                            until,
                            session.operator(),
                            Objects.requireNonNullElse(reason, "maintenance"),
                            null));
            session.result("silenced " + clusters
                    + (start == null ? "" : " from " + session.screen().times().second(start)) + " until "
                    + session.screen().times().second(until) + "; to end it early, run pgbaton notify silence --end "
                    + created.id());
        } else {
            list(session);
        }
        return ExitCode.SUCCESS;
    }

    private void list(Session session) {
        Table table = new Table("ID", "Clusters", "Matches", "Until", "By", "Reason");
        for (Silence each : session.notifier().silences()) {
            table.row(
                    Color.NONE,
                    List.of(
                            Objects.requireNonNullElse(each.id(), ""),
                            each.clusters(),
                            each.labels() == null ? Objects.requireNonNullElse(each.what(), "*") : each.labels(),
                            session.screen().times().second(each.until()),
                            each.by(),
                            each.reason()));
        }
        session.print(table);
    }
}
