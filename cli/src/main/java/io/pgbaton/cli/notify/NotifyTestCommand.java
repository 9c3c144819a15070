package io.pgbaton.cli.notify;

import io.pgbaton.cli.client.NotifierClient;
import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import io.pgbaton.cli.session.Session;
import io.pgbaton.cli.session.Verb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `pgbaton notify test`: sends a test message to a receiver.
@Command(
        name = "test",
        description = "Sends a test message to a receiver from the subscriptions file, and prints the response.",
        footer = {
            "",
            "Examples:",
            "  pgbaton notify test webhook:orders-hook",
            "  pgbaton notify test dba-on-call@example.com"
        })
public final class NotifyTestCommand implements Verb {

    @Parameters(paramLabel = "TARGET", description = "Receiver, as shown by notify log")
    private String target = "";

    @Override
    public ExitCode call(Session session) {
        NotifierClient.TestResult result = session.notifier().test(target, session.operator());
        String message = target + ": " + result.result() + " after " + result.millis() + " ms: " + result.reply();
        if (!result.result().equals("delivered")) {
            throw CommandFailed.badConfig(message);
        }
        session.result(message);
        return ExitCode.SUCCESS;
    }
}
