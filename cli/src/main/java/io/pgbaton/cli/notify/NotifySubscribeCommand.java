package io.pgbaton.cli.notify;

import io.pgbaton.cli.client.NotifierClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton notify subscribe`: creates or updates a shared subscription.
@Command(
        name = "subscribe",
        description = {
            "Creates or updates a shared subscription. All notifiers apply shared subscriptions in addition to their own subscriptions files. FILE has the same fields as an entry in a subscriptions file, such as `match` and `to`. It can refer only to secrets that those files list under shared-secrets."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton notify subscribe orders-team.yaml --as orders-team --dry-run",
            "  pgbaton notify subscribe orders-team.yaml --as orders-team",
            "  pgbaton notify subscribe teams.yaml --all    Replace all shared subscriptions"
        })
public final class NotifySubscribeCommand implements Verb {

    @Parameters(paramLabel = "FILE", description = "Subscription in YAML or JSON")
    private Path file = Path.of("");

    @Option(names = "--as", paramLabel = "NAME", description = "Name of the subscription")
    private @Nullable String name;

    @Option(names = "--all", description = "Replace all shared subscriptions with the list in FILE")
    private boolean all;

    @Option(
            names = "--dry-run",
            description = "Preview the messages that receivers would get, without changing anything")
    private boolean dryRun;

    @Override
    public ExitCode call(Session session) {
        if (all == (name != null)) {
            throw CommandFailed.badConfig(
                    "specify either --as NAME for one subscription, or --all to replace all of them");
        }
        String text = text();
        long edition = session.notifier().listSubscriptions().edition();
        try {
            NotifierClient.SubscriptionChange change = session.notifier()
                    .subscribe(
                            Objects.requireNonNullElse(name, ""),
                            text,
                            new NotifierClient.ChangeOptions(edition, session.operator(), dryRun));
            Objects.requireNonNullElse(change.previews(), List.<NotifierClient.SubscriptionChange.MessagePreview>of())
                    .forEach(preview -> show(session, preview));
            String names = String.join(", ", Objects.requireNonNullElse(change.subscriptions(), List.of("none")));
            session.result(
                    dryRun
                            ? "would subscribe: " + names
                            : "subscribed: " + names + " (edition " + change.edition() + ")");
            return ExitCode.SUCCESS;
        } catch (CommandFailed e) {
            throw e.exitCode() == ExitCode.BAD_CONFIG ? CommandFailed.badConfig(file + ": " + e.line()) : e;
        }
    }

    private String text() {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw CommandFailed.badConfig("cannot read " + file);
        }
    }

    private void show(Session session, NotifierClient.SubscriptionChange.MessagePreview preview) {
        var out = session.screen().out();
        out.println("--- " + preview.target());
        new TreeMap<>(Objects.requireNonNullElse(preview.head(), Map.<String, String>of()))
                .forEach((header, value) -> out.println(header + ": " + value));
        out.println();
        out.println(preview.body().stripTrailing());
    }
}
