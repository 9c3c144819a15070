package io.pgbaton.cli.notify;

import io.pgbaton.cli.client.NotifierClient;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pgbaton notify unsubscribe`: removes a shared subscription.
@Command(
        name = "unsubscribe",
        description =
                "Removes a subscription that was created with pgbaton notify subscribe. To remove a subscription from a notifier's file, edit that file.",
        footer = {"", "Examples:", "  pgbaton notify unsubscribe orders-team"})
public final class NotifyUnsubscribeCommand implements Verb {

    @Parameters(paramLabel = "NAME", description = "Name of the subscription")
    private String name = "";

    @Option(names = "--dry-run", description = "Check that the subscription can be removed, without removing it")
    private boolean dryRun;

    @Override
    public ExitCode call(Session session) {
        long edition = session.notifier().listSubscriptions().edition();
        NotifierClient.SubscriptionChange change = session.notifier()
                .unsubscribe(name, new NotifierClient.ChangeOptions(edition, session.operator(), dryRun));
        session.result(name + (dryRun ? " would be removed" : " was removed (edition " + change.edition() + ")"));
        return ExitCode.SUCCESS;
    }
}
