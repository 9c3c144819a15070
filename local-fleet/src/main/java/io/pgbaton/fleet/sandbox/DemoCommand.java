package io.pgbaton.fleet.sandbox;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.demo.Demo;
import io.pgbaton.fleet.demo.DemoCheck;
import io.pgbaton.fleet.demo.DemoReport;
import io.pgbaton.fleet.demo.FailureReport;
import io.pgbaton.fleet.demo.TimedNote;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetChoice;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "demo",
        description = "Tells the whole story: a client writes continuously, the primary's postmaster is killed, then a"
                + " whole host, then the old one comes back. Prints what happened when, and checks it.",
        footer = {
            "",
            "The exit status is not 0 when acknowledged rows are lost, two servers took writes, or a mail, a webhook or"
                    + " an event is missing. Times are told, and fail nothing: they say as much about the machine."
        },
        mixinStandardHelpOptions = true)
final class DemoCommand implements Callable<Integer> {

    @Mixin
    private FleetChoice choice = new FleetChoice();

    @Option(names = "--json", description = "print one JSON object and nothing else to standard output")
    private boolean json;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "kill a postmaster this often, for a median (default: ${DEFAULT-VALUE})")
    private int rounds = 1;

    @Option(
            names = "--history-down",
            description = "stop the history database while the first postmaster is killed: the failover does not need"
                    + " it, and nothing is missing in it afterwards")
    private boolean historyDown;

    @Override
    public Integer call() {
        Fleet fleet = choice.fleet();
        ConsoleOutput standard = ConsoleOutput.standard();
        ConsoleOutput terminal = json ? standard.aside() : standard;
        Demo demo = new Demo(fleet, fleet.plan().clusters().getFirst(), failure -> tell(failure, terminal));
        DemoReport report = demo.perform(
                Math.max(1, rounds), historyDown ? Demo.HistoryDatabase.STOPPED : Demo.HistoryDatabase.RUNNING);
        if (json) {
            standard.say(new String(JsonCodec.write(report), StandardCharsets.UTF_8));
        }
        conclude(report, terminal);
        return report.successful() ? 0 : 1;
    }

    private static void tell(FailureReport failure, ConsoleOutput terminal) {
        terminal.title(failure.title());
        List<List<String>> rows = new ArrayList<>();
        for (TimedNote moment : failure.moments()) {
            rows.add(List.of(String.format(Locale.ROOT, "%,7d ms", moment.millis()), moment.who(), moment.text()));
        }
        terminal.table(rows);
    }

    private static void conclude(DemoReport report, ConsoleOutput terminal) {
        terminal.title("What it comes to");
        terminal.say("  " + report.rows().acknowledged() + " rows acknowledged; lost: "
                + report.rows().lostInCrash() + " with a postmaster, "
                + report.rows().lostWithHost().rows() + " with a host (asynchronous: what no standby had received)");
        for (DemoCheck check : report.checks()) {
            String held = check.slow() ? "~" : terminal.good("✓");
            terminal.say("  " + (check.holds() ? held : terminal.bad("✗")) + " " + check.what() + ": " + check.found()
                    + terminal.faint(" (" + check.bound() + ")"));
        }
    }
}
