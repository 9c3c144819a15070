package io.pgbaton.fleet.bench;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.kafka.KafkaBroker;
import io.pgbaton.fleet.kafka.KafkaTopics;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.Deadline;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.FreePort;
import io.pgbaton.fleet.process.Teardown;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "notify",
        description =
                "Measures the notifier's webhook throughput, compared with a plain loop over the same HTTP client, and"
                        + " its delivery latency when idle. Does not require a fleet.",
        mixinStandardHelpOptions = true)
public final class NotifyBench implements Runnable {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String LOG = "notifier.log";
    private static final int PARTITIONS = 4;
    private static final int LATENCY_SAMPLES = 300;

    @Mixin
    private BenchSetup bench = new BenchSetup();

    @Option(
            names = "--events",
            paramLabel = "N",
            description = "number of events, each matching " + NotifierLoad.SUBSCRIPTIONS
                    + " subscriptions (default: ${DEFAULT-VALUE})")
    private int events = 10_000;

    @Override
    public void run() {
        Installation installation = Installation.find();
        try (Teardown teardown = Teardown.begin()) {
            Path directory = teardown.register(TestDirectories.temporary("notify"), TestDirectories::delete);
            KafkaBroker broker = teardown.register(KafkaBroker.startIn(directory.resolve("kafka")), KafkaBroker::close);
            PostgresServer postgres =
                    teardown.register(PostgresServer.in(directory.resolve("log")), PostgresServer::close);
            postgres.initdb("shared_buffers = '128MB'", "wal_log_hints = off");
            postgres.start();
            NotifierLoad load = teardown.register(new NotifierLoad(broker.bootstrapServers()), NotifierLoad::close);
            KafkaTopics.createAll(broker, PARTITIONS);
            teardown.register(
                    start(installation, directory, configuration(directory, load, broker, postgres)),
                    NotifyBench::kill);
            try {
                bench.print(measure(installation, load));
            } catch (FleetException e) {
                throw new FleetException(
                        e.getMessage() + "\n" + TestDirectories.lastLinesOf(directory.resolve(LOG), 10), e);
            }
        } catch (IOException e) {
            throw new FleetException("Cannot start the notifier: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void kill(Process notifier) {
        notifier.destroyForcibly();
        Deadline.in(TIMEOUT).await(() -> !notifier.isAlive());
    }

    private static Path configuration(Path directory, NotifierLoad load, KafkaBroker broker, PostgresServer postgres)
            throws IOException {
        return Files.writeString(directory.resolve("notifier.properties"), """
                pgbaton.bus=%s
                pgbaton.notifier.subscriptions=%s
                quarkus.http.host=127.0.0.1
                quarkus.http.port=%d
                quarkus.datasource.jdbc.url=%s
                """.formatted(
                        broker.bootstrapServers(), load.write(directory), FreePort.next(), postgres.jdbcUrl()));
    }

    private static Process start(Installation installation, Path directory, Path configuration) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        installation.program("pgbaton-notifier"), "-f", configuration.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(LOG).toFile());
        builder.environment().put("JAVA_HOME", installation.javaHome().toString());
        return builder.start();
    }

    private List<Measurement> measure(Installation installation, NotifierLoad load) throws InterruptedException {
        // Warm up.
        load.measureLatencies(LATENCY_SAMPLES);
        load.measureThroughput(events * 2);
        List<Double> single =
                load.measureLatencies(LATENCY_SAMPLES).stream().sorted().toList();
        double notifier = load.measureThroughput(events);
        double bare = bareLoop(installation, load.url());
        return List.of(
                new Measurement("webhooks, bare loop", bare, "per second", ""),
                new Measurement("webhooks, notifier", notifier, "per second", ""),
                new Measurement("notifier / bare loop", notifier / bare, "", "0.5"),
                new Measurement("event to webhook, median", single.get(LATENCY_SAMPLES / 2), "ms", ""),
                new Measurement("event to webhook, p99", single.get(LATENCY_SAMPLES * 99 / 100), "ms", "100"));
    }

    private double bareLoop(Installation installation, String url) {

        String output = ExternalCommand.run(
                TIMEOUT,
                installation.benchmarkCommand(
                        "notifier",
                        "256m",
                        "io.pgbaton.notifier.bench.PostLoop",
                        url,
                        events * NotifierLoad.SUBSCRIPTIONS));
        return Double.parseDouble(
                output.strip().lines().reduce((_, last) -> last).orElse("0"));
    }
}
