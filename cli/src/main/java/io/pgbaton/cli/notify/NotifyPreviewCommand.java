package io.pgbaton.cli.notify;

import io.pgbaton.cli.client.NotifierClient;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton notify preview`: renders a sample notification without sending it.
@Command(
        name = "preview",
        description = {
            "Shows the message that a receiver would get for an event, using the current configuration. Nothing is sent, and secrets are not shown."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton notify preview dba-on-call@example.com",
            "  pgbaton notify preview slack:dba --event server_down"
        })
public final class NotifyPreviewCommand implements Verb {

    @Parameters(paramLabel = "TARGET", description = "Receiver, as shown by notify log")
    private String target = "";

    @Option(names = "--event", paramLabel = "NAME", description = "Event type to preview (default: failover_promote)")
    private String event = "failover_promote";

    @Override
    public ExitCode call(Session session) {
        NotifierClient.Preview preview = session.notifier().preview(target, event);
        var out = session.screen().out();
        new TreeMap<>(preview.head()).forEach((name, value) -> out.println(name + ": " + value));
        if (!preview.body().isEmpty()) {
            out.println();
            out.println(preview.body().stripTrailing());
        }
        return ExitCode.SUCCESS;
    }
}
