package io.pgbaton.fleet.sandbox;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetChoice;
import io.pgbaton.fleet.sink.ReceivedMessage;
import io.pgbaton.fleet.sink.SinkInbox;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "inbox",
        description = "Lists the received mail and webhooks, and whether each webhook's signature is valid.",
        mixinStandardHelpOptions = true)
final class InboxCommand implements Runnable {

    @Mixin
    private FleetChoice choice = new FleetChoice();

    @Option(names = "--full", description = "include the message bodies")
    private boolean full;

    @Option(names = "--json", description = "print a JSON array")
    private boolean json;

    @Override
    public void run() {
        Fleet fleet = choice.fleet();
        ConsoleOutput terminal = ConsoleOutput.standard();
        List<ReceivedMessage> messages = new SinkInbox(fleet.folder().inbox()).messages();
        if (json) {
            terminal.say(new String(JsonCodec.write(messages), StandardCharsets.UTF_8));
            return;
        }
        if (messages.isEmpty()) {
            terminal.say("No messages yet. Run ./sandbox kill orders/n1 to trigger some.");
        }
        for (ReceivedMessage message : messages) {
            terminal.say(line(message, terminal));
            if (full) {
                message.body().lines().forEach(text -> terminal.say("      " + text));
            }
        }
    }

    private static String line(ReceivedMessage message, ConsoleOutput terminal) {
        String verdict = switch (message.verified()) {
            case null -> "";
            case Boolean right when right -> terminal.good("  signature valid");
            case Boolean _ -> terminal.bad("  SIGNATURE INVALID");
        };
        return message.at().truncatedTo(ChronoUnit.MILLIS) + "  "
                + (message.kind() == ReceivedMessage.Kind.MAIL ? "mail   " : "webhook") + "  "
                + message.envelope().title() + "  "
                + terminal.faint(String.join(", ", message.envelope().to()))
                + verdict;
    }
}
