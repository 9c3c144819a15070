package io.pgbaton.fleet.process;

import io.pgbaton.fleet.FleetException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs an external command to completion.
public final class ExternalCommand {

    /// The exit status, and the combined standard output and standard error.
    public record Result(int status, String output) {}

    private ExternalCommand() {}

    /// Runs `command` and returns its output. Throws with the end of the output if the exit status is not 0.
    public static String run(Duration timeout, List<String> command) {
        Result result = tryToRun(timeout, command);
        if (result.status() != 0) {
            throw new FleetException(
                    nameOf(command) + " failed with status " + result.status() + ": " + lastLinesOf(result.output()));
        }
        return result.output();
    }

    /// Runs `command` and returns its result, whatever the exit status. On timeout, kills it and throws.
    public static Result tryToRun(Duration timeout, List<String> command) {
        try {
            // Use a file, because a server that outlives the command would keep a pipe open.
            Path output = Files.createTempFile("pgbaton-command", ".out");
            try {
                return run(command, output, timeout);
            } finally {
                Files.deleteIfExists(output);
            }
        } catch (IOException e) {
            throw new FleetException("Cannot run " + nameOf(command) + ": " + e.getMessage(), e);
        }
    }

    private static Result run(List<String> command, Path output, Duration timeout) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .start();
        try {
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new FleetException(nameOf(command) + " timed out after " + timeout.toSeconds() + " s");
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new FleetException(nameOf(command) + " was interrupted", e);
        }
        return new Result(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
    }

    /// Returns the executable's name, skipping a `setpriv … --` prefix.
    private static String nameOf(List<String> command) {
        int separator = command.lastIndexOf("--");
        String program = command.get(separator + 1 < command.size() ? separator + 1 : 0);
        return Path.of(program).getFileName().toString();
    }

    private static String lastLinesOf(String output) {
        List<String> lines = output.lines().filter(line -> !line.isBlank()).toList();
        return String.join(" | ", lines.subList(Math.max(0, lines.size() - 5), lines.size()));
    }
}
