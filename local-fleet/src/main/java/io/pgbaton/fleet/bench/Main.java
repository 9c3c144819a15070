package io.pgbaton.fleet.bench;

import io.pgbaton.credentials.scram.SaltedPasswords;
import io.pgbaton.fleet.bench.notify.NotifyBench;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The program behind `./bench`. A new bench is a command of its own, added to the list below.
@Command(
        name = "bench",
        synopsisSubcommandLabel = "BENCH",
        header = "Measures pgbaton on this machine.",
        description = {
            "",
            "Each bench uses the sandbox that is up; without one it brings one up and takes it down afterwards.",
            "Figures of a machine with other work on it are worth little.",
            ""
        },
        mixinStandardHelpOptions = true,
        subcommands = {
            FailoverBench.class,
            SwitchoverBench.class,
            ChaosBench.class,
            AgentBench.class,
            HistoryLagBench.class,
            CopyBench.class,
            FleetBench.class,
            CloneBench.class,
            SignBench.class,
            NotifyBench.class
        })
public final class Main {

    /// Kept, since a logger that nobody holds forgets its level.
    private static final Logger ROOT = Logger.getLogger("");

    private Main() {}

    public static void main(String[] arguments) {
        ROOT.setLevel(Level.SEVERE);
        // the client shares the processors with what it measures
        SaltedPasswords.keep();
        CommandLine line = io.pgbaton.fleet.sandbox.Main.plainly(new CommandLine(new Main()).setUsageHelpWidth(100));
        System.exit(line.execute(arguments));
    }
}
