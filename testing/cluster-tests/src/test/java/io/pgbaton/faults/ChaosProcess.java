package io.pgbaton.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Runs `./bench` in a separate process, because it moves threads into other network namespaces.
final class ChaosProcess {

    private static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();
    private static final long TIMEOUT_MINUTES = 20;

    private ChaosProcess() {}

    /// Runs `./bench chaos --short`, and returns the outcome of each scenario by name.
    static Map<String, JsonNode> run(List<String> scenarios, String... options)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("chaos", "--short", "--only", String.join(",", scenarios)));
        arguments.addAll(List.of(options));
        Map<String, JsonNode> outcomes = new LinkedHashMap<>();
        bench(arguments).forEach(outcome -> outcomes.put(outcome.get("scene").asText(), outcome));
        return outcomes;
    }

    /// Returns the JSON array that a benchmark prints.
    static JsonNode bench(List<String> arguments) throws IOException, InterruptedException {
        Path output = Files.createTempFile("chaos", ".json");
        Path errors = Files.createTempFile("chaos", ".err");
        Process process = new ProcessBuilder(command(arguments))
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertThat(process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES))
                    .as("the scenarios finish in time: " + Files.readString(errors))
                    .isTrue();
        } finally {
            process.destroy();
        }
        String json = Files.readString(output);
        assertThat(json).as(Files.readString(errors)).startsWith("[");
        return new ObjectMapper().readTree(json);
    }

    private static List<String> command(List<String> arguments) throws IOException {
        Path target = REPOSITORY.resolve("testing/local-fleet").resolve("target");
        try (var jars = Files.newDirectoryStream(target, "local-fleet-*.jar")) {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx192m",
                    "-XX:+UseSerialGC",
                    // as in ./bench: only the logins of the pooled clients need the C2 compiler
                    "-XX:TieredStopAtLevel=" + (String.join(" ", arguments).contains("pooler") ? 4 : 1),
                    "-Dpgbaton.cached=cli,agent,failover",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-Dpgbaton.repository=" + REPOSITORY,
                    "-cp",
                    jars.iterator().next() + ":" + target.resolve("lib") + "/*",
                    "io.pgbaton.fleet.bench.Main"));
            command.addAll(arguments);
            command.addAll(
                    List.of("--json", "--logs", Path.of("target", "chaos-logs").toString()));
            return command;
        }
    }
}
