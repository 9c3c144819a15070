package io.pgbaton.fleet.access;

import io.pgbaton.fleet.process.ExternalCommand;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Runs `promtool` to check metrics and rules. Requires the `prometheus` package.
public final class Promtool {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private Promtool() {}

    public static boolean isInstalled() {
        return isInstalled("promtool");
    }

    /// Whether the Prometheus executable `program` is on the PATH.
    public static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    /// Returns one line per violation in `metrics`, found by [MetricsLinter] and, if it is installed, by promtool.
    public static List<String> problems(String metrics) {
        List<String> problems = new ArrayList<>(MetricsLinter.problems(metrics));
        if (isInstalled()) {
            try {
                Path file = Files.createTempFile("pgbaton-metrics", ".txt");
                Files.writeString(file, metrics);
                ExternalCommand.Result result = run("sh", "-c", "exec promtool check metrics < '" + file + "'");
                if (result.status() != 0) {
                    result.output().lines().forEach(problems::add);
                }
                Files.delete(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return problems;
    }

    public static ExternalCommand.Result run(String... command) {
        return ExternalCommand.tryToRun(TIMEOUT, List.of(command));
    }
}
