package io.pgbaton.cli.notify;

import io.pgbaton.cli.client.NotifierClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.PointInTime;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.TimeSpan;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.conf.Units;
import io.pgbaton.contracts.id.ClusterId;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton notify replay`: resends messages.
@Command(
        name = "replay",
        description = {
            "Resends messages whose delivery failed permanently. Select them by ID, receiver, cluster or time. Messages keep their IDs, so receivers can discard duplicates."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton notify replay dlv_5269f10d3a77497440487d1a29d08222",
            "  pgbaton notify replay --target webhook:orders-hook --since 2h",
            "  pgbaton notify replay --target webhook:orders-hook --since 03:00 --delivered"
        })
public final class NotifyReplayCommand implements Verb {

    @Parameters(arity = "0..1", paramLabel = "ID", description = "Message ID, as shown by notify log")
    private @Nullable String id;

    @Option(names = "--target", paramLabel = "TARGET", description = "Resend the messages to this receiver")
    private @Nullable String target;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Resend messages since this time: a duration such as 2h, or a timestamp such as 2026-11-27T03:00")
    private @Nullable String since;

    @Option(names = "--delivered", description = "Also resend messages that were delivered successfully")
    private boolean delivered;

    @Override
    public ExitCode call(Session session) {
        String cluster = session.namedCluster().map(ClusterId::name).orElse(null);
        if (id == null && target == null && since == null && cluster == null) {
            throw CommandFailed.badConfig("no messages selected: specify an ID, --target, --cluster or --since");
        }
        int replayed = session.notifier()
                .replay(new NotifierClient.Replay(
                        id, target, cluster, since == null ? null : parseSince(since), delivered));
        session.result(replayed + (replayed == 1 ? " message" : " messages") + " queued for redelivery");
        return ExitCode.SUCCESS;
    }

    /// Parses `--since`, which is either a duration before now or a point in time.
    static Instant parseSince(String text) {
        Instant now = Instant.now();
        return Units.duration(text).isPresent()
                ? now.minus(TimeSpan.parse("--since", text))
                : past(PointInTime.parse("--since", text, now, ZoneId.systemDefault()), now);
    }

    /// Interprets a time of day without a date as its most recent occurrence.
    private static Instant past(Instant time, Instant now) {
        return time.isAfter(now) ? time.minus(TimeSpan.parse("--since", "1d")) : time;
    }
}
