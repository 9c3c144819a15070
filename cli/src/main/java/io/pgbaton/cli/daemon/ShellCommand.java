package io.pgbaton.cli.daemon;

import io.pgbaton.cli.outcome.CommandFailed;
import io.pgbaton.cli.outcome.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A service manager command, run with `sh` as the current user. Output goes to a file instead of a pipe, because a
/// daemon that the command starts could keep a pipe open indefinitely.
record ShellCommand(String command) {

    /// Runs the command. If it exits with an error, the failure includes its last line of output.
    void run(Duration timeout) {
        try {
            Path output = Files.createTempFile("pgbaton-service", ".out");
            try {
                finish(start(output), output, timeout);
            } finally {
                Files.deleteIfExists(output);
            }
        } catch (IOException e) {
            throw failed("cannot be run: " + e.getMessage());
        }
    }

    private Process start(Path output) throws IOException {
        return new ProcessBuilder(List.of("sh", "-c", command))
                .redirectInput(new File("/dev/null"))
                .redirectOutput(output.toFile())
                .redirectErrorStream(true)
                .start();
    }

    private void finish(Process process, Path output, Duration timeout) throws IOException {
        try {
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroy();
                throw failed("did not finish within " + timeout.toSeconds() + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            process.destroy();
            throw failed("was interrupted");
        }
        if (process.exitValue() != 0) {
            String last = new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                    .strip()
                    .lines()
                    .reduce((first, second) -> second)
                    .map(line -> ": " + line)
                    .orElse("");
            throw failed("exited with status " + process.exitValue() + last);
        }
    }

    private CommandFailed failed(String reason) {
        return new CommandFailed(ExitCode.AGENT_SERVICE, "\"" + command + "\" " + reason);
    }
}
