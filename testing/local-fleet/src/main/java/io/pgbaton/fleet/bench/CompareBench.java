package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.compare.ComparedOutage;
import io.pgbaton.fleet.compare.Comparison;
import io.pgbaton.fleet.compare.ManagerMemory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "compare",
        description = "Measures the outage that applications see with pgbaton and with Patroni, in turn on the same"
                + " simulated hosts and under pgbench. The faults are a switchover, a crash and a host loss. The"
                + " clients use libpq with a host list, JDBC with HikariCP, HAProxy and PgBouncer. Requires root.",
        mixinStandardHelpOptions = true)
final class CompareBench implements Runnable {

    private static final List<String> HEADINGS =
            List.of("Manager", "Fault", "Client", "Write gap", "Errors", "Read-only errors", "Rows lost", "Whole");

    @Mixin
    private BenchSetup bench = new BenchSetup();

    @Option(names = "--rounds", paramLabel = "N", description = "rounds per fault (default: ${DEFAULT-VALUE})")
    private int rounds = 3;

    @Option(names = "--size", paramLabel = "MB", description = "amount of data (default: ${DEFAULT-VALUE})")
    private int megabytes = PgbenchDatabase.DEFAULT_MEGABYTES;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NAME",
            description = "measure only pgbaton, patroni or patroni_fastest")
    private @Nullable Set<Comparison.Contender> only;

    @Option(names = "--logs", paramLabel = "DIR", description = "save the log files in this directory")
    private @Nullable Path logs;

    @Override
    public void run() {
        if (rounds < 1 || megabytes < 1) {
            throw new FleetException("--rounds and --size must be at least 1");
        }
        Comparison.Result result = new Comparison(
                        only == null ? EnumSet.allOf(Comparison.Contender.class) : only,
                        rounds,
                        megabytes,
                        BenchSetup.stderr())
                .run(Optional.ofNullable(logs));
        List<List<String>> table = new ArrayList<>(List.of(HEADINGS));
        result.outages().forEach(outage -> table.add(cells(outage)));
        bench.print(List.of(result), table);
        for (ManagerMemory memory : result.memory()) {
            BenchSetup.stderr()
                    .println(memory.manager() + ": " + memory.totalMib() + " MiB of memory on the primary's host"
                            + (memory.keeperMib() == 0 ? "" : ", of which the keeper has " + memory.keeperMib()));
        }
    }

    /// Writes to a read-only server and lost rows are totals, because a median would hide a single occurrence.
    private static List<String> cells(ComparedOutage outage) {
        return List.of(
                outage.manager(),
                outage.fault(),
                outage.client(),
                FailoverRow.millis(outage.median(ComparedOutage.Sample::gapMillis)),
                Long.toString(outage.median(ComparedOutage.Sample::errors)),
                Long.toString(outage.total(ComparedOutage.Sample::readOnly)),
                Long.toString(outage.total(ComparedOutage.Sample::lost)),
                FailoverRow.millis(outage.median(ComparedOutage.Sample::wholeMillis)));
    }
}
