package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.demo.HistoryAudit;
import io.pgbaton.fleet.plan.ClusterPlan;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.run.Fleet;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "history",
        description =
                "Measures the history database: samples stored per second, age of the newest sample, missing events.",
        mixinStandardHelpOptions = true)
final class HistoryLagBench implements Runnable {

    @Mixin
    private BenchSetup bench = new BenchSetup();

    @Option(names = "--seconds", paramLabel = "N", description = "measurement duration (default: ${DEFAULT-VALUE})")
    private int seconds = 20;

    @Override
    public void run() {
        bench.measure(this::measure);
    }

    private List<Measurement> measure(Fleet fleet) {
        Instant begin = Clock.systemUTC().instant();
        // Wait for the measurement period to elapse.
        Deadline.in(Duration.ofSeconds(seconds)).await(() -> false);
        List<Measurement> measurements = new ArrayList<>();
        for (ClusterPlan cluster : fleet.plan().clusters()) {
            HistoryAudit history = new HistoryAudit(fleet, cluster.name());
            String prefix = cluster.name() + ": ";
            measurements.add(new Measurement(
                    prefix + "samples stored",
                    history.samplesSince(begin) / (double) seconds,
                    "per second",
                    "2 per standby"));
            measurements.add(
                    new Measurement(prefix + "events missing", history.missing().size(), "", "0"));
            measurements.add(
                    new Measurement(prefix + "age of the newest sample", history.newestSampleAgeSeconds(), "s", ""));
        }
        return measurements;
    }
}
