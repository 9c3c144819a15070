package io.pgbaton.cli.notify;

import io.pgbaton.cli.client.NotifierClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.output.Color;
import io.pgbaton.cli.output.Table;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `pgbaton notify subscriptions`: lists subscriptions.
@Command(
        name = "subscriptions",
        description = {
            "Lists the subscriptions from the notifier's file and those created with pgbaton notify subscribe. With NAME, prints the definition of that shared subscription, which you can edit and pass to notify subscribe again."
        },
        footer = {
            "",
            "Examples:",
            "  pgbaton notify subscriptions",
            "  pgbaton notify subscriptions orders-team > orders-team.yaml"
        })
public final class NotifySubscriptionsCommand implements Verb {

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Shared subscription to print")
    private @Nullable String name;

    @Override
    public ExitCode call(Session session) {
        NotifierClient.SubscriptionList list = session.notifier().listSubscriptions();
        list.complaints().forEach(session::progress);
        if (name != null) {
            session.printJson(definition(list, name));
            return ExitCode.SUCCESS;
        }
        Table table = new Table("Name", "Source", "Receivers");
        list.subscriptions()
                .forEach(each -> table.row(
                        Color.NONE,
                        List.of(
                                each.name(),
                                each.from().equals("rest") ? "notify subscribe" : "subscriptions file",
                                String.join(", ", each.to()))));
        session.print(table);
        return ExitCode.SUCCESS;
    }

    private static Object definition(NotifierClient.SubscriptionList list, String name) {
        return list.subscriptions().stream()
                .filter(each -> each.name().equals(name) && each.subscription() != null)
                .<Object>map(NotifierClient.SubscriptionEntry::subscription)
                .findFirst()
                .orElseThrow(() -> CommandFailed.badConfig("no shared subscription named \"" + name
                        + "\": run pgbaton notify subscriptions to list them"));
    }
}
