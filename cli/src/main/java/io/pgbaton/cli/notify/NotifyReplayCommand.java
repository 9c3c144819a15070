package io.pgbaton.cli.notify;

import io.pgbaton.cli.client.NotifierClient;
import io.pgbaton.cli.option.PointInTime;
import io.pgbaton.cli.option.TimeSpan;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import io.pgbaton.contracts.id.ClusterId;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton notify replay`: messages are sent again.
@Command(
        name = "replay",
        description = {
            "Has messages sent again that were given up: one, or those to a receiver, about a cluster, or since a time. "
                    + "They keep their ids, so a receiver that remembers them takes none twice."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton notify replay dlv_5269f10d3a77497440487d1a29d08222",
            "  pgbaton notify replay --target webhook:orders-hook --since 2h",
            "  pgbaton notify replay --target webhook:orders-hook --since 03:00 --delivered    it lost them"
        })
public final class NotifyReplayCommand implements Verb {

    private final Session session;

    @Parameters(arity = "0..1", paramLabel = "ID", description = "one message, by its id in the log")
    private @Nullable String id;

    @Option(names = "--target", paramLabel = "TARGET", description = "those to this receiver")
    private @Nullable String target;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "those since then: 2h is two hours ago; or a time such as 2026-11-27T03:00")
    private @Nullable String since;

    @Option(names = "--delivered", description = "those that arrived, too")
    private boolean delivered;

    public NotifyReplayCommand(Session session) {
        this.session = session;
    }

    @Override
    public ExitCode call() {
        String cluster = session.namedCluster().map(ClusterId::name).orElse(null);
        if (id == null && target == null && since == null && cluster == null) {
            throw CommandFailed.badConfig("which messages? give an id, or --target, --cluster or --since");
        }
        int replayed = session.notifier()
                .replay(new NotifierClient.Replay(id, target, cluster, since == null ? null : from(since), delivered));
        session.result(replayed + (replayed == 1 ? " message is" : " messages are") + " sent again");
        return ExitCode.SUCCESS;
    }

    /// The time that `--since` means.
    static Instant from(String written) {
        Instant now = Instant.now();
        return written.matches("\\d+(s|min|h|d)")
                ? now.minus(TimeSpan.parse("--since", written))
                : past(PointInTime.parse("--since", written, now, ZoneId.systemDefault()), now);
    }

    /// A time of day alone is today's, or yesterday's.
    private static Instant past(Instant meant, Instant now) {
        return meant.isAfter(now) ? meant.minus(TimeSpan.parse("--since", "1d")) : meant;
    }
}
