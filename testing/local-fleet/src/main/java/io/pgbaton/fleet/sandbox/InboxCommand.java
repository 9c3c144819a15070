package io.pgbaton.fleet.sandbox;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetDirectoryOption;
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
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Option(names = "--full", description = "include the message bodies")
    private boolean full;

    @Option(names = "--json", description = "print a JSON array")
    private boolean json;

    @Override
    public void run() {
        Fleet fleet = choice.fleet();
        ConsoleOutput console = ConsoleOutput.standard();
        List<ReceivedMessage> messages = new SinkInbox(fleet.folder().inbox()).messages();
        if (json) {
            console.println(new String(JsonCodec.write(messages), StandardCharsets.UTF_8));
            return;
        }
        if (messages.isEmpty()) {
            console.println("No messages yet. Run ./sandbox kill orders/n1 to trigger some.");
        }
        for (ReceivedMessage message : messages) {
            console.println(line(message, console));
            if (full) {
                message.body().lines().forEach(text -> console.println("      " + text));
            }
        }
    }

    private static String line(ReceivedMessage message, ConsoleOutput console) {
        String verdict = switch (message.verified()) {
            case null -> "";
            case Boolean valid when valid -> console.green("  signature valid");
            case Boolean _ -> console.red("  SIGNATURE INVALID");
        };
        return message.at().truncatedTo(ChronoUnit.MILLIS) + "  "
                + (message.kind() == ReceivedMessage.Kind.MAIL ? "mail   " : "webhook") + "  "
                + message.envelope().title() + "  "
                + console.dim(String.join(", ", message.envelope().to()))
                + verdict;
    }
}
