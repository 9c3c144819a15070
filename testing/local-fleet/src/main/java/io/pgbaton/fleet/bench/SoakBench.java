package io.pgbaton.fleet.bench;

import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.ConsoleOutput;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.chaos.soak.SoakMode;
import io.pgbaton.fleet.chaos.soak.SoakOptions;
import io.pgbaton.fleet.chaos.soak.SoakReport;
import io.pgbaton.fleet.chaos.soak.SoakScenario;
import io.pgbaton.fleet.postgres.PostgresBinaries;
import io.pgbaton.fleet.process.TestDirectories;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "soak",
        description = "Injects a seeded schedule of overlapping faults and operator commands into a busy three-node"
                + " cluster. Checks for lost commits, split-brain, incomplete recovery, needless clones and corruption."
                + " Requires root, like ./bench chaos.",
        mixinStandardHelpOptions = true)
final class SoakBench implements Runnable {

    @Option(names = "--seed", paramLabel = "N", description = "seed of the schedule (default: ${DEFAULT-VALUE})")
    private long seed = 1;

    @Option(names = "--faults", paramLabel = "N", description = "inject at least N faults (default: ${DEFAULT-VALUE})")
    private int faults = 50;

    @Option(names = "--mode", paramLabel = "MODE", description = "strict, on or async (default: ${DEFAULT-VALUE})")
    private SoakMode mode = SoakMode.STRICT;

    @Option(
            names = "--postgres",
            paramLabel = "MAJOR",
            description = "PostgreSQL version, 14 or later (default: the installed one)")
    private @Nullable Integer postgres;

    @Option(names = "--size", paramLabel = "MB", description = "size of the data (default: ${DEFAULT-VALUE})")
    private int megabytes = PgbenchDatabase.DEFAULT_MEGABYTES;

    @Option(
            names = "--old-agent",
            paramLabel = "DIR",
            description = "run the agent of this unpacked distribution on the second node")
    private @Nullable Path oldAgent;

    @Option(
            names = "--logs",
            paramLabel = "DIR",
            description = "save the logs in a new subdirectory of DIR (default: ${DEFAULT-VALUE})")
    private Path logs = Path.of("bench-results");

    @Option(names = "--json", description = "print only a JSON array to standard output")
    private boolean json;

    @Override
    public void run() {
        SoakOptions options = new SoakOptions(
                seed,
                faults,
                mode,
                binaries(),
                megabytes,
                Optional.ofNullable(oldAgent).map(Path::toAbsolutePath));
        Path directory = TestDirectories.create(logs.toAbsolutePath()
                .resolve("soak-" + mode + "-" + seed + "-" + Instant.now().getEpochSecond()));
        ConsoleOutput console = ConsoleOutput.standard();
        console.stderr().println("Running " + options.command() + ". The logs will be saved in " + directory + ".");
        SoakReport report = new SoakScenario(options, directory, console.stderr()).run();
        if (json) {
            console.println(new String(JsonCodec.write(List.of(report)), StandardCharsets.UTF_8));
        } else {
            console.table(report.table());
        }
        if (!report.violations().isEmpty()) {
            report.violations().forEach(violation -> console.stderr().println("Violation: " + violation));
            throw new FleetException("The soak with seed " + seed + " failed. See the logs in " + directory + ".");
        }
    }

    private PostgresBinaries binaries() {
        PostgresBinaries binaries =
                postgres == null ? PostgresBinaries.find() : PostgresBinaries.requireVersion(postgres);
        for (String program : List.of("pgbench", "pg_amcheck")) {
            if (!Files.isExecutable(Path.of(binaries.program(program)))) {
                throw new FleetException("The soak requires " + program + ", which is not in " + binaries.directory()
                        + ". Select PostgreSQL 14 or later with --postgres.");
            }
        }
        return binaries;
    }
}
