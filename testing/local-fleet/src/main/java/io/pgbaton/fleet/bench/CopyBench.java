package io.pgbaton.fleet.bench;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.postgres.PostgresServer;
import io.pgbaton.fleet.process.ExternalCommand;
import io.pgbaton.fleet.process.Teardown;
import io.pgbaton.fleet.process.TestDirectories;
import io.pgbaton.fleet.run.Installation;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@picocli.CommandLine.Command(
        name = "copy",
        description = "Measures how fast the monitor writes samples to a dedicated PostgreSQL server, from Kafka record"
                + " bytes to commit, compared with a plain COPY of the same rows. Does not require a fleet.",
        mixinStandardHelpOptions = true)
final class CopyBench implements Runnable {

    private static final Duration TIMEOUT = Duration.ofMinutes(9);

    @Mixin
    private BenchSetup bench = new BenchSetup();

    @Option(names = "--rows", paramLabel = "N", description = "samples to write (default: ${DEFAULT-VALUE})")
    private int rows = 500_000;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "how long to continue writing to measure memory usage (default: ${DEFAULT-VALUE})")
    private int seconds = 180;

    @Override
    public void run() {
        Installation installation = Installation.find();

        try (Teardown teardown = Teardown.begin()) {
            PostgresServer server =
                    teardown.register(PostgresServer.in(TestDirectories.temporary("copy")), PostgresServer::close);
            server.initdb();
            server.start();
            String line = ExternalCommand.run(
                    TIMEOUT.plusSeconds(seconds),
                    installation.benchmarkCommand(
                            "monitor",
                            "512m",
                            "io.pgbaton.monitor.kafka.HistoryBench",
                            server.jdbcUrl(),
                            rows,
                            seconds));
            bench.print(measurements(line));
        }
    }

    /// Parses the last line of the output. Libraries may have logged earlier lines.
    private static List<Measurement> measurements(String output) {
        try {
            JsonNode result = JsonCodec.mapper()
                    .readTree(output.strip().lines().reduce((_, last) -> last).orElse(""));
            return List.of(
                    new Measurement(
                            "bare COPY", result.path("bareCopyRowsPerSecond").asDouble(), "rows/s", ""),
                    new Measurement(
                            "history", result.path("historyRowsPerSecond").asDouble(), "rows/s", "50,000"),
                    new Measurement("history / bare COPY", result.path("ratio").asDouble(), "", "0.5"),
                    new Measurement(
                            "heap used at start", result.path("firstHeapBytes").asDouble() / (1 << 20), "MiB", ""),
                    new Measurement(
                            "heap used at end",
                            result.path("lastHeapBytes").asDouble() / (1 << 20),
                            "MiB",
                            "no growth"));
        } catch (JsonProcessingException e) {
            throw new FleetException("The benchmark printed no result: " + output, e);
        }
    }
}
