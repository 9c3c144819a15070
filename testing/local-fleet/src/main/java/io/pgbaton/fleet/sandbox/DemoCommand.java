package io.pgbaton.fleet.sandbox;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.demo.Demo;
import io.pgbaton.fleet.demo.DemoCheck;
import io.pgbaton.fleet.demo.DemoReport;
import io.pgbaton.fleet.demo.FailureReport;
import io.pgbaton.fleet.demo.TimedNote;
import io.pgbaton.fleet.run.Fleet;
import io.pgbaton.fleet.run.FleetDirectoryOption;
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
        description = "Runs a failover demo. While a client writes, it kills the primary's postmaster, then a whole"
                + " host, and then rejoins that host. Prints a timeline and checks the outcome.",
        footer = {
            "",
            "The exit status is nonzero if acknowledged rows are lost, two servers accept writes at once, or a mail,"
                    + " webhook or event is missing. Timings depend on the machine and never cause a failure."
        },
        mixinStandardHelpOptions = true)
final class DemoCommand implements Callable<Integer> {

    @Mixin
    private FleetDirectoryOption choice = new FleetDirectoryOption();

    @Option(names = "--json", description = "print only a JSON object to standard output")
    private boolean json;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "number of postmaster kills, for a median (default: ${DEFAULT-VALUE})")
    private int rounds = 1;

    @Option(
            names = "--history-down",
            description = "stop the history database during the first failover, to show that failover does not depend"
                    + " on it and that no events are lost")
    private boolean historyDown;

    @Override
    public Integer call() {
        Fleet fleet = choice.fleet();
        ConsoleOutput standard = ConsoleOutput.standard();
        ConsoleOutput console = json ? standard.stderr() : standard;
        Demo demo = new Demo(fleet, failure -> printTimeline(failure, console));
        DemoReport report = demo.run(
                Math.max(1, rounds), historyDown ? Demo.HistoryDatabase.STOPPED : Demo.HistoryDatabase.RUNNING);
        if (json) {
            standard.println(new String(JsonCodec.write(report), StandardCharsets.UTF_8));
        }
        printSummary(report, console);
        return report.successful() ? 0 : 1;
    }

    private static void printTimeline(FailureReport failure, ConsoleOutput console) {
        console.title(failure.title());
        List<List<String>> rows = new ArrayList<>();
        for (TimedNote note : failure.moments()) {
            rows.add(List.of(String.format(Locale.ROOT, "%,7d ms", note.millis()), note.who(), note.text()));
        }
        console.table(rows);
    }

    private static void printSummary(DemoReport report, ConsoleOutput console) {
        console.title("Summary");
        console.println("  " + report.rows().acknowledged() + " rows acknowledged; lost: "
                + report.rows().lostInCrash() + " in postmaster crashes, "
                + report.rows().lostWithHost().rows() + " with the host (not yet replicated to a standby)");
        for (DemoCheck check : report.checks()) {
            String passMark = check.slow() ? "~" : console.green("✓");
            console.println("  " + (check.holds() ? passMark : console.red("✗")) + " " + check.what() + ": "
                    + check.found() + console.dim(" (" + check.bound() + ")"));
        }
    }
}
