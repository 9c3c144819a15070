package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.access.FailoverApi;
import io.pgbaton.fleet.chaos.ScenarioResult;
import io.pgbaton.fleet.client.AcknowledgedRow;
import io.pgbaton.fleet.client.PgBouncer;
import io.pgbaton.fleet.client.PooledWriter;
import io.pgbaton.fleet.client.SurvivingRows;
import io.pgbaton.fleet.client.WriteClient;
import io.pgbaton.fleet.client.WriteGap;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "switchover",
        description = "Measures write downtime during a switchover to the best standby, for two clients: one that"
                + " connects directly and searches for the primary, and one that uses an agent-managed PgBouncer.",
        footer = {
            "",
            "--faults makes each switchover step fail in turn, on simulated hosts as in ./bench chaos, and reports the"
                    + " effect on the client and the CLI output. It requires root.",
            "",
            "--direct does not require PgBouncer. A direct client loses its connection during a switchover and"
                    + " reconnects to the new primary."
        },
        mixinStandardHelpOptions = true)
final class SwitchoverBench implements Runnable {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int ROWS_BETWEEN = 50;

    @Mixin
    private BenchSetup bench = new BenchSetup();

    @Mixin
    private SecurityModeOptions kinds = new SecurityModeOptions();

    @Option(names = "--rounds", paramLabel = "N", description = "switchovers per client (default: ${DEFAULT-VALUE})")
    private int rounds = 20;

    @Option(names = "--rate", paramLabel = "N", description = "rows per second (default: ${DEFAULT-VALUE})")
    private int rate = 200;

    @Option(names = "--direct", description = "measure only the direct client")
    private boolean directOnly;

    @Option(names = "--faults", description = "make each step of a switchover fail in turn")
    private boolean faults;

    @Override
    public void run() {
        if (!directOnly && PgBouncer.program().isEmpty()) {
            throw new FleetException("PgBouncer was not found on the PATH or in /usr/sbin. Install the pgbouncer"
                    + " package, or use --direct.");
        }
        if (faults) {
            breakEachStep();
            return;
        }

        List<SwitchoverRow> rows =
                kinds.isSpecified() ? bench.with(kinds.secured(), this::measure) : bench.with(this::measure);
        List<List<String>> cells = new ArrayList<>(List.of(SwitchoverRow.HEADINGS));
        rows.forEach(row -> cells.add(row.cells()));
        bench.print(rows, cells);
        rows.forEach(row -> row.errors().forEach(error -> BenchSetup.stderr().println(row.client() + ": " + error)));
    }

    private void breakEachStep() {
        List<ScenarioResult> outcomes = SwitchoverFaults.run();
        bench.print(outcomes, SwitchoverFaults.table(outcomes));
        if (outcomes.stream().anyMatch(outcome -> !outcome.broken().isEmpty())) {
            throw new FleetException("Some checks failed. See the table for details.");
        }
    }

    private List<SwitchoverRow> measure(Fleet fleet) {
        ClusterPlan cluster = fleet.plan().clusters().getFirst();
        List<SwitchoverRow> rows = new ArrayList<>();
        rows.add(direct(fleet, cluster));
        if (!directOnly) {
            rows.add(pooled(fleet, cluster));
        }
        return rows;
    }

    private SwitchoverRow direct(Fleet fleet, ClusterPlan cluster) {
        WriteClient writer = WriteClient.start(cluster, fleet.servers(), rate);
        List<Long> gaps;
        try (writer) {
            gaps = measureSwitchovers(fleet, cluster, "direct", writer::log);
        }
        return SwitchoverRow.of("direct", gaps, List.of(), lost(fleet, cluster, writer.log()));
    }

    private SwitchoverRow pooled(Fleet fleet, ClusterPlan cluster) {
        NodePlan primary = primaryOf(fleet, cluster);
        NodePlan poolerNode = cluster.nodes().stream()
                .filter(node -> !node.equals(primary))
                .findFirst()
                .orElseThrow(() -> new FleetException("Cluster " + cluster.name() + " has no standby"));
        try (PgBouncer pooler = PgBouncer.startOn(fleet, poolerNode)) {
            PooledWriter writer = PooledWriter.start(cluster, fleet.servers(), pooler, rate);
            List<Long> gaps;
            try (writer) {
                gaps = measureSwitchovers(fleet, cluster, "through PgBouncer", writer::log);
            }
            return SwitchoverRow.of("through PgBouncer", gaps, writer.errors(), lost(fleet, cluster, writer.log()));
        }
    }

    /// The longest write gap around each switchover, in milliseconds.
    private List<Long> measureSwitchovers(
            Fleet fleet, ClusterPlan cluster, String client, Supplier<List<AcknowledgedRow>> log) {
        List<Long> gaps = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            awaitStreaming(fleet, cluster);
            awaitRows(log);
            long begin = System.nanoTime();
            new FailoverApi(fleet.login()).switchOver(cluster.name(), TIMEOUT);
            awaitRows(log);
            long gap = WriteGap.longest(log.get(), begin, System.nanoTime())
                    .map(WriteGap::millis)
                    .orElseThrow(() -> new FleetException("The client wrote no rows"));
            BenchSetup.stderr()
                    .println(client + ", switchover " + round + " of " + rounds + ": write gap of " + gap + " ms");
            gaps.add(gap);
        }
        awaitStreaming(fleet, cluster);
        return gaps;
    }

    /// A switchover returns before the old primary has restarted as a standby.
    private static void awaitStreaming(Fleet fleet, ClusterPlan cluster) {
        await("a primary with every standby streaming", () -> fleet.servers().isFullyStreaming(cluster));
    }

    private static void awaitRows(Supplier<List<AcknowledgedRow>> log) {
        int before = log.get().size();
        await("acknowledged rows", () -> log.get().size() > before + ROWS_BETWEEN);
    }

    private static void await(String what, BooleanSupplier condition) {
        if (!Deadline.in(TIMEOUT).await(condition)) {
            throw new FleetException("Timed out after " + TIMEOUT.toSeconds() + " s waiting for " + what);
        }
    }

    private static long lost(Fleet fleet, ClusterPlan cluster, List<AcknowledgedRow> log) {
        return SurvivingRows.on(primaryOf(fleet, cluster), fleet.servers())
                .lost(log)
                .size();
    }

    private static NodePlan primaryOf(Fleet fleet, ClusterPlan cluster) {
        return fleet.servers().requirePrimary(cluster);
    }
}
