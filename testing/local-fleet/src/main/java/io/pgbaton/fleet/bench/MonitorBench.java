package io.pgbaton.fleet.bench;

import io.pgbaton.contracts.Topic;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.postgres.StopMode;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.Teardown;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Installation;
import io.pgbaton.fleet.simulated.MonitorProcess;
import io.pgbaton.fleet.simulated.SimulatedDay;
import io.pgbaton.fleet.simulated.SimulatedFleet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "monitor",
        description =
                "Measures the monitor under the load of many simulated three-node clusters that send heartbeats every"
                        + " second. Starts a dedicated broker and history database. Does not require a fleet.",
        mixinStandardHelpOptions = true)
final class MonitorBench implements Runnable {

    private static final int CALLS = 100;
    private static final int FRESH_SECONDS = 5;
    private static final String BEHIND = "not caught up after";
    private static final String FIRST_PAGE = "/api/v1/clusters?limit=100";
    private static final Duration MAX_CALL_PERIOD = Duration.ofSeconds(20);
    private static final Pattern HEAP =
            Pattern.compile("(?m)^jvm_memory_used_bytes\\{[^}]*area=\"heap\"[^}]*} (\\S+)$");

    @Mixin
    private BenchSetup bench = new BenchSetup();

    @Option(names = "--clusters", paramLabel = "N", description = "number of clusters (default: ${DEFAULT-VALUE})")
    private int clusters = 1_000;

    @Option(names = "--seconds", paramLabel = "N", description = "measurement duration (default: ${DEFAULT-VALUE})")
    private int seconds = 60;

    @Option(
            names = "--settle",
            paramLabel = "N",
            description = "warm-up seconds for the monitor (default: ${DEFAULT-VALUE})")
    private int settle = 45;

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            description = "maximum heap of the monitor, in -Xmx syntax (default: ${DEFAULT-VALUE})")
    private String heap = "1g";

    @Option(names = "--java-options", paramLabel = "OPTIONS", description = "additional options for the monitor's JVM")
    private String options = "";

    @Option(
            names = "--database-away",
            paramLabel = "SECONDS",
            description = "then stop the history database for this long, and measure how fast it catches up")
    private int outageSeconds;

    @Override
    public void run() {
        Installation installation = Installation.find();
        installation.buildAotCaches(List.of("monitor"));
        try (Teardown teardown = Teardown.begin()) {
            Path directory = teardown.register(TestDirectories.temporary("bench"), TestDirectories::delete);
            KafkaBroker broker = teardown.register(KafkaBroker.startIn(directory.resolve("kafka")), KafkaBroker::close);
            PostgresServer history =
                    teardown.register(PostgresServer.in(directory.resolve("history")), PostgresServer::close);
            KafkaTopics.createAll(broker, Topic.DEFAULT_PARTITIONS);
            history.initdb("shared_buffers = '256MB'", "max_wal_size = '4GB'");
            history.start();
            teardown.register(startSimulatedFleet(broker.bootstrapServers()), Process::destroyForcibly);
            MonitorProcess monitor = teardown.register(
                    new MonitorProcess(
                            installation, broker.bootstrapServers(), history, ("-Xmx" + heap + " " + options).strip()),
                    MonitorProcess::close);
            monitor.awaitReady();
            List<Measurement> measurements = measure(monitor, history);
            if (outageSeconds > 0) {
                measurements.addAll(catchUp(monitor, history, broker));
            }
            bench.print(measurements);
            if (measurements.stream().anyMatch(measurement -> measurement.what().equals(BEHIND))) {
                throw new FleetException("The history database did not catch up within the duration of its outage");
            }
        }
    }

    /// Runs the simulated clusters in a separate low-priority process, because real nodes use the CPUs of other
    /// hosts.
    private Process startSimulatedFleet(String bootstrapServers) {
        try {
            return new ProcessBuilder(
                            "nice",
                            "-n",
                            "10",
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx512m",
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            SimulatedFleet.class.getName(),
                            bootstrapServers,
                            Integer.toString(clusters))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start the simulated fleet", e);
        }
    }

    private List<Measurement> measure(MonitorProcess monitor, PostgresServer history) {
        HistoryProgress newest = new HistoryProgress(history);
        sleepSeconds(settle);
        SimulatedDay.write(history);
        double cpu = monitor.usage().cpuSeconds();
        long heartbeats = newest.heartbeatsStored();
        long begin = System.nanoTime();
        double oldest = 0;
        for (int second = 0; second < seconds; second++) {
            oldest = Math.max(oldest, newest.ageSeconds());
            sleepSeconds(1);
        }
        double elapsedSeconds = (System.nanoTime() - begin) / 1e9;
        List<Measurement> measurements = new ArrayList<>();
        measurements.add(new Measurement(
                "heartbeats stored",
                (newest.heartbeatsStored() - heartbeats) / elapsedSeconds,
                "per second",
                3 * clusters + ""));
        measurements.add(new Measurement("maximum age of the newest row", oldest, "s", "5"));
        measurements.add(new Measurement(
                "monitor CPU usage", (monitor.usage().cpuSeconds() - cpu) / elapsedSeconds, "cores", "1"));
        String metrics = monitor.get("/metrics");
        double used = HEAP.matcher(metrics)
                .results()
                .mapToDouble(pool -> Double.parseDouble(pool.group(1)))
                .sum();
        measurements.add(new Measurement("heap in use", used / (1 << 20), "MiB", heap));
        measurements.add(new Measurement("resident", monitor.usage().residentMib(), "MiB", ""));
        measurements.add(new Measurement("/metrics", metrics.length() / 1e6, "MB", ""));
        measurements.addAll(calls(monitor, "first page of clusters", FIRST_PAGE));
        String day = "/api/v1/clusters/cluster-00007/series?from="
                + Clock.systemUTC().instant().minus(Duration.ofDays(1));
        measurements.addAll(calls(monitor, "last day of a cluster", day));
        measurements.addAll(calls(monitor, "first page, repeated", FIRST_PAGE));
        measurements.addAll(calls(monitor, "last day, repeated", day));
        measurements.add(
                new Measurement("last day, response size", monitor.get(day).length() / 1e3, "kB", ""));
        return measurements;
    }

    private List<Measurement> catchUp(MonitorProcess monitor, PostgresServer history, KafkaBroker broker) {
        HistoryProgress newest = new HistoryProgress(history);
        long before = newest.heartbeatsStored();
        long stopped = System.nanoTime();
        history.stop(StopMode.FAST);
        sleepSeconds(outageSeconds);
        List<Measurement> measurements = new ArrayList<>(calls(monitor, "first page without the database", FIRST_PAGE));
        history.start();
        long restarted = System.nanoTime();
        // Stop waiting if the catch-up rate is below twice the arrival rate.
        Deadline deadline = Deadline.in(Duration.ofSeconds(outageSeconds).plus(MAX_CALL_PERIOD));
        // Count over all partitions. The newest row is recent as soon as any one partition has caught up.
        try (Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, broker.bootstrapServers()),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            long fresh = 3L * clusters * FRESH_SECONDS;
            while (heartbeatsSent(consumer) - newest.heartbeatsStored() > fresh && !deadline.isExpired()) {
                sleepSeconds(1);
            }
            long end = System.nanoTime();
            String outcome = deadline.isExpired() ? BEHIND : "caught up after";
            double arrival = (heartbeatsSent(consumer) - before) / ((end - stopped) / 1e9);
            double stored = (newest.heartbeatsStored() - before) / ((end - restarted) / 1e9);
            measurements.add(
                    new Measurement("heartbeats sent, including the outage", arrival, "per second", 3 * clusters + ""));
            measurements.add(new Measurement(outcome, (end - restarted) / 1e9, "s", ""));
            measurements.add(new Measurement("catch-up rate / arrival rate", stored / arrival, "times", "3"));
        }
        return measurements;
    }

    private static long heartbeatsSent(Consumer<byte[], byte[]> consumer) {
        List<TopicPartition> partitions = IntStream.range(0, Topic.DEFAULT_PARTITIONS)
                .mapToObj(number -> new TopicPartition(Topic.HEARTBEATS.topicName(), number))
                .toList();
        return consumer.endOffsets(partitions).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /// Returns the median and the second-highest latency of 100 calls, or of as many calls as fit in the time
    /// limit.
    private static List<Measurement> calls(MonitorProcess monitor, String what, String path) {
        List<Double> millis = new ArrayList<>();
        Deadline deadline = Deadline.in(MAX_CALL_PERIOD);
        while (millis.size() < CALLS && !deadline.isExpired()) {
            long begin = System.nanoTime();
            monitor.get(path);
            millis.add((System.nanoTime() - begin) / 1e6);
        }
        millis.sort(null);
        return List.of(
                new Measurement(what + ", p50", millis.get(millis.size() / 2), "ms", ""),
                new Measurement(what + ", p99", millis.get(Math.max(0, millis.size() - 2)), "ms", "50"));
    }

    private static void sleepSeconds(int seconds) {
        Deadline.in(Duration.ofSeconds(seconds)).await(() -> false);
    }
}
