package io.pgbaton.fleet.bench;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.pgbaton.contracts.json.JsonCodec;
import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.process.ExternalCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "sign",
        description =
                "Measures signature overhead: heartbeats signed and verified per second on one core, and the latency"
                        + " added to the first and to later decisions of a process. Does not require a fleet.",
        mixinStandardHelpOptions = true)
final class SignBench implements Runnable {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Mixin
    private BenchSetup bench = new BenchSetup();

    @Override
    public void run() {
        String output = ExternalCommand.run(
                TIMEOUT,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SigningCost.class.getName()));
        try {
            bench.print(List.of(JsonCodec.mapper().readValue(output, Measurement[].class)));
        } catch (JsonProcessingException e) {
            throw new FleetException("The benchmark printed no result: " + output, e);
        }
    }
}
