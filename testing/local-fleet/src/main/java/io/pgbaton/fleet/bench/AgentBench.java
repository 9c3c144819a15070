package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.NodePlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ProcessId;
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
        description = "Measures the resident memory and CPU usage of each agent.",
        mixinStandardHelpOptions = true)
final class AgentBench implements Runnable {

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

    private List<Measurement> measure(Fleet fleet) {
        Map<String, ProcessId> agents = new LinkedHashMap<>();
        for (NodePlan node : fleet.plan().nodes()) {
            fleet.host(node).agent().ifPresent(agent -> agents.put(node.label(), agent));
        }
        Deadline.in(Duration.ofSeconds(settle)).await(() -> false);
        Map<String, ProcessUsage> before = usages(agents);
        long begin = System.nanoTime();
        // Wait for the measurement period to elapse.
        Deadline.in(Duration.ofSeconds(seconds)).await(() -> false);
        double elapsedSeconds = (System.nanoTime() - begin) / 1e9;
        Map<String, ProcessUsage> after = usages(agents);
        List<Measurement> measurements = new ArrayList<>();
        after.forEach((label, usage) -> {
            double busy = usage.cpuSeconds() - before.getOrDefault(label, usage).cpuSeconds();
            measurements.add(
                    new Measurement("agent of " + label + ": resident", usage.residentMib(), "MiB", "under 110"));
            measurements.add(
                    new Measurement("agent of " + label + ": CPU", 100 * busy / elapsedSeconds, "%", "under 2"));
        });
        return measurements;
    }

    private static Map<String, ProcessUsage> usages(Map<String, ProcessId> agents) {
        if (agents.isEmpty()) {
            throw new FleetException("No agent is running");
        }
        Map<String, ProcessUsage> usages = new LinkedHashMap<>();
        agents.forEach((label, agent) -> usages.put(label, ProcessUsage.of(agent)));
        return usages;
    }
}
