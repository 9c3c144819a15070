package io.pgbaton.fleet.bench;

import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The entry point of `./bench`. Each benchmark is a subcommand in the list below.
@Command(
        name = "bench",
        synopsisSubcommandLabel = "BENCH",
        header = "Runs pgbaton benchmarks on this machine.",
        description = {
            "",
            "Benchmarks use the running sandbox. If none is running, they start a temporary one.",
            "Results are unreliable if the machine has other load.",
            ""
        },
        mixinStandardHelpOptions = true,
        subcommands = {
            CompareBench.class,
            FailoverBench.class,
            SwitchoverBench.class,
            RestartBench.class,
            ChaosBench.class,
            SoakBench.class,
            AgentBench.class,
            CopyBench.class,
            FleetBench.class,
            MonitorBench.class,
            SignBench.class,
            NotifyBench.class
        })
public final class Main {

    /// A strong reference, because a logger that is garbage-collected loses its level.
    private static final Logger ROOT = Logger.getLogger("");

    private Main() {}

    public static void main(String[] arguments) {
        ROOT.setLevel(Level.SEVERE);
        CommandLine line = io.pgbaton.fleet.sandbox.Main.withErrorHandler(
                new CommandLine(new Main()).setUsageHelpWidth(100).setCaseInsensitiveEnumValuesAllowed(true));
        System.exit(line.execute(arguments));
    }
}
