package io.pgbaton.fleet.access;

import io.pgbaton.fleet.FleetException;
import io.pgbaton.fleet.plan.FleetDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A running invocation of the `pgbaton` CLI.
public final class CliProcess {

    private final Process process;
    private final Path output;

    private CliProcess(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /// The exit status and the last line of output.
    public record Result(int status, String lastLine) {

        @Override
        public String toString() {
            return "exit " + status + ": " + lastLine;
        }
    }

    /// Starts the CLI with the given arguments for the fleet in `folder`.
    public static CliProcess start(FleetDirectory folder, String... arguments) {
        List<String> command = new ArrayList<>(List.of(folder.cli().toString()));
        command.addAll(List.of(arguments));
        try {
            Path output = Files.createTempFile(folder.root(), "console", ".log");
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            return new CliProcess(process, output);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start the CLI", e);
        }
    }

    /// Waits for the process to exit. On timeout, kills it and throws.
    public Result awaitExit(Duration timeout) {
        try {
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new FleetException("Timed out waiting for the CLI to exit. Last line of output: " + lastLine());
            }
            return new Result(process.exitValue(), lastLine());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FleetException("Interrupted", e);
        }
    }

    public void kill() {
        process.destroyForcibly();
    }

    private String lastLine() {
        try {
            return Files.readString(output)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .reduce((_, last) -> last)
                    .orElse("nothing");
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the CLI output", e);
        }
    }
}
