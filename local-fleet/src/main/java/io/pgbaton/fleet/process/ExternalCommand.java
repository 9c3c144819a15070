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
    public record Ended(int status, String output) {}

    private ExternalCommand() {}

    /// Runs `command` and returns its output. Throws with the end of the output if the exit status is not 0.
    public static String run(Duration patience, List<String> words) {
        Ended ended = tryToRun(patience, words);
        if (ended.status() != 0) {
            throw new FleetException(
                    nameOf(words) + " failed with status " + ended.status() + ": " + lastLinesOf(ended.output()));
        }
        return ended.output();
    }

    /// Runs `command` and returns its result, whatever the exit status. On timeout, kills it and throws.
    public static Ended tryToRun(Duration patience, List<String> words) {
        try {
            // Use a file, because a server that outlives the command would keep a pipe open.
            Path output = Files.createTempFile("pgbaton-command", ".out");
            try {
                return run(words, output, patience);
            } finally {
                Files.deleteIfExists(output);
            }
        } catch (IOException e) {
            throw new FleetException("Cannot run " + nameOf(words) + ": " + e.getMessage(), e);
        }
    }

    private static Ended run(List<String> words, Path output, Duration patience) throws IOException {
        Process process = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .start();
        try {
            if (!process.waitFor(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new FleetException(nameOf(words) + " timed out after " + patience.toSeconds() + " s");
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new FleetException(nameOf(words) + " was interrupted", e);
        }
        return new Ended(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
    }

    /// Returns the executable's name, skipping a `setpriv … --` prefix.
    private static String nameOf(List<String> words) {
        int separator = words.lastIndexOf("--");
        String program = words.get(separator + 1 < words.size() ? separator + 1 : 0);
        return Path.of(program).getFileName().toString();
    }

    private static String lastLinesOf(String output) {
        List<String> lines = output.lines().filter(line -> !line.isBlank()).toList();
        return String.join(" | ", lines.subList(Math.max(0, lines.size() - 5), lines.size()));
    }
}
