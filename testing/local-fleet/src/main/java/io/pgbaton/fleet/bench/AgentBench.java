package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.chaos.PgbenchDatabase;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ProcessCounters;
import io.pgbaton.fleet.process.ProcessUsage;
import io.pgbaton.fleet.run.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "agent",
        description = "Measures the memory, CPU usage, wakeups, reads and SQL statements of each idle agent.",
        mixinStandardHelpOptions = true)
final class AgentBench implements Runnable {

    /// Only the agent uses an idle server, and each of its statements is a transaction.
    private static final String TRANSACTIONS = "SELECT sum(xact_commit + xact_rollback) FROM pg_stat_database";

    @Mixin
    private BenchSetup bench = new BenchSetup();

    @Option(names = "--seconds", paramLabel = "N", description = "measurement duration (default: ${DEFAULT-VALUE})")
    private int seconds = 30;

    @Option(
            names = "--settle",
            paramLabel = "N",
            description = "warm-up seconds, which exclude startup costs (default: ${DEFAULT-VALUE})")
    private int settle = 60;

    @Override
    public void run() {
        bench.measure(this::measure);
    }

    private record Sample(ProcessUsage usage, ProcessCounters activity, long statements) {}

    private List<Measurement> measure(Fleet fleet) {
        Deadline.in(Duration.ofSeconds(settle)).await(() -> false);
        Map<String, Sample> before = samples(fleet);
        long begin = System.nanoTime();
        // Wait for the measurement period to elapse.
        Deadline.in(Duration.ofSeconds(seconds)).await(() -> false);
        double elapsed = (System.nanoTime() - begin) / 1e9;
        List<Measurement> measurements = new ArrayList<>();
        samples(fleet).forEach((label, last) -> {
            Sample first = before.getOrDefault(label, last);
            String agent = "agent of " + label + ": ";
            double busy = last.usage().cpuSeconds() - first.usage().cpuSeconds();
            long wakeups = last.activity().wakeups() - first.activity().wakeups();
            long reads = last.activity().reads() - first.activity().reads();
            measurements.addAll(List.of(
                    new Measurement(agent + "resident", last.usage().residentMib(), "MiB", "under 110"),
                    new Measurement(agent + "CPU", 100 * busy / elapsed, "%", "under 2"),
                    new Measurement(
                            agent + "threads, with the JVM's", last.activity().threads(), "", ""),
                    new Measurement(agent + "wakeups", wakeups / elapsed, "/s", ""),
                    new Measurement(agent + "reads", reads / elapsed, "/s", ""),
                    new Measurement(agent + "SQL", (last.statements() - first.statements()) / elapsed, "/s", "")));
        });
        return measurements;
    }

    private static Map<String, Sample> samples(Fleet fleet) {
        Map<String, Sample> samples = new LinkedHashMap<>();
        for (NodePlan node : fleet.plan().nodes()) {
            fleet.host(node).agent().ifPresent(agent -> {
                long statements = Long.parseLong(
                        new PgbenchDatabase(fleet).query(node, TRANSACTIONS).getFirst());
                samples.put(node.label(), new Sample(ProcessUsage.of(agent), ProcessCounters.of(agent), statements));
            });
        }
        if (samples.isEmpty()) {
            throw new FleetException("No agent is running");
        }
        return samples;
    }
}
